/** The HTTP routes for streams, with their requests and responses. */
@NullMarked
package dev.penstock.broker.features.streams.api;

import org.jspecify.annotations.NullMarked;
