/** The routes of sinks and their sections of a resource file. Those of webhooks are adapters to the same handlers. */
@NullMarked
package dev.penstock.broker.features.destinations.api;

import org.jspecify.annotations.NullMarked;
