/** The HTTP routes for dead letters, with their requests and responses. */
@NullMarked
package dev.penstock.broker.features.deadletters.api;

import org.jspecify.annotations.NullMarked;
