/** Makes the OpenAPI document from the contracts of the routes, and serves it. */
@NullMarked
package dev.penstock.broker.http.openapi;

import org.jspecify.annotations.NullMarked;
