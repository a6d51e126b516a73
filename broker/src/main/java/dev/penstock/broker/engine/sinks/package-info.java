/** Sinks are consumer groups whose messages the leader sends to a destination. See docs/internals/writing-a-sink.md. */
@NullMarked
package dev.penstock.broker.engine.sinks;

import org.jspecify.annotations.NullMarked;
