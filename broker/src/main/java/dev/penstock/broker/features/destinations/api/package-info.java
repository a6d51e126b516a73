/** The HTTP routes for destinations, with their requests and responses. */
@NullMarked
package dev.penstock.broker.features.destinations.api;

import org.jspecify.annotations.NullMarked;
