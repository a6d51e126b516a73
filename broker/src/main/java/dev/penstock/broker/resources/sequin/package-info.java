/** Converts the content of Sequin's configuration file into resources. Nothing here reads a file. */
@NullMarked
package dev.penstock.broker.resources.sequin;

import org.jspecify.annotations.NullMarked;
