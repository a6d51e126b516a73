/** The commands for health. */
@NullMarked
package dev.penstock.broker.cli.health;

import org.jspecify.annotations.NullMarked;
