/** The entry point of the command line. Each feature has its commands in a package below this one. */
@NullMarked
package dev.penstock.broker.cli;

import org.jspecify.annotations.NullMarked;
