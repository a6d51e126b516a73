/** The sinks that users create through the API. It stores, tests and describes them, and presents them to the runner. */
@NullMarked
package dev.penstock.broker.features.destinations;

import org.jspecify.annotations.NullMarked;
