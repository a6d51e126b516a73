/** The commands for resource files. */
@NullMarked
package dev.penstock.broker.cli.resources;

import org.jspecify.annotations.NullMarked;
