/** The HTTP routes for the history of rows, with their requests and responses. */
@NullMarked
package dev.penstock.broker.features.history.api;

import org.jspecify.annotations.NullMarked;
