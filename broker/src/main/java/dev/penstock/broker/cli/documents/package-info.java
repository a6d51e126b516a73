/** The commands for definitions of documents. */
@NullMarked
package dev.penstock.broker.cli.documents;

import org.jspecify.annotations.NullMarked;
