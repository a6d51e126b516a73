/** The routes for definitions of documents and for timers, and their sections of a resource file. */
@NullMarked
package dev.penstock.broker.features.documents.api;

import org.jspecify.annotations.NullMarked;
