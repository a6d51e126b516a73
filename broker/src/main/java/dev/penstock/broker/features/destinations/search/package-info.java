/** The types of sinks that write to search engines. */
@NullMarked
package dev.penstock.broker.features.destinations.search;

import org.jspecify.annotations.NullMarked;
