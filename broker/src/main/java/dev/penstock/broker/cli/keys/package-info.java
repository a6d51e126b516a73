/** The commands for keys. */
@NullMarked
package dev.penstock.broker.cli.keys;

import org.jspecify.annotations.NullMarked;
