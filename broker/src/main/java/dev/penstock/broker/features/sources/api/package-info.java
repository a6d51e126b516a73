/** The HTTP routes for sources, with their requests and responses. */
@NullMarked
package dev.penstock.broker.features.sources.api;

import org.jspecify.annotations.NullMarked;
