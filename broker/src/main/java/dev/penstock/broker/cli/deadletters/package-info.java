/** The commands for dead letters. */
@NullMarked
package dev.penstock.broker.cli.deadletters;

import org.jspecify.annotations.NullMarked;
