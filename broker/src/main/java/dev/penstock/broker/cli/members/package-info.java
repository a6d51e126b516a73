/** The commands for members. */
@NullMarked
package dev.penstock.broker.cli.members;

import org.jspecify.annotations.NullMarked;
