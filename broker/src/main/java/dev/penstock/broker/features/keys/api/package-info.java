/** The HTTP routes for keys, with their requests and responses. */
@NullMarked
package dev.penstock.broker.features.keys.api;

import org.jspecify.annotations.NullMarked;
