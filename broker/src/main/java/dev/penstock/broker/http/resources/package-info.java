/** Reads, checks, exports and applies documents of resources, with the parsers and services of the other routes. */
@NullMarked
package dev.penstock.broker.http.resources;

import org.jspecify.annotations.NullMarked;
