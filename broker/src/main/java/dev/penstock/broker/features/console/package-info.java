/** Serves the files of the console, which are in the resource folder {@code console}. */
@NullMarked
package dev.penstock.broker.features.console;

import org.jspecify.annotations.NullMarked;
