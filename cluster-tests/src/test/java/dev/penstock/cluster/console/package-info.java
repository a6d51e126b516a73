/** Runs the checks and tests of the console, which are in {@code broker/src/test/console}. */
@NullMarked
package dev.penstock.cluster.console;

import org.jspecify.annotations.NullMarked;
