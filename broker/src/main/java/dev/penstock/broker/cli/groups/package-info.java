/** The commands for groups. */
@NullMarked
package dev.penstock.broker.cli.groups;

import org.jspecify.annotations.NullMarked;
