/** The HTTP routes for health, with their requests and responses. */
@NullMarked
package dev.penstock.broker.features.health.api;

import org.jspecify.annotations.NullMarked;
