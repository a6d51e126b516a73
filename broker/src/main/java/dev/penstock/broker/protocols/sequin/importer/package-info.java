/** Converts the content of Sequin's configuration file into resources. Nothing here reads a file. */
@NullMarked
package dev.penstock.broker.protocols.sequin.importer;

import org.jspecify.annotations.NullMarked;
