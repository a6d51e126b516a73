/** The commands for definitions of documents, and for timers. */
@NullMarked
package dev.penstock.broker.cli.documents;

import org.jspecify.annotations.NullMarked;
