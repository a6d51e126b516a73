/**
 * Streams for Prisma Pulse's client: subscriptions and rows in Prisma's JSON, over WebSocket.
 *
 * <p>{@code PulseRoutes} has the leader look up the model's table in Postgres ({@code CatalogLookups}, on the thread
 * {@code penstock-catalog}), compiles the subscription with the types of its columns ({@code PulseFilter}) and responds
 * with a WebSocket, whose {@code WebSocketConnection} asks {@code PulseStream} for events, on any node. The cursor of a
 * named stream is the read position of a group: {@code CursorTracker} decides where it should be, and {@code Cursors}
 * has the leader seek there. The seek changes the group's generation, by which a connection notices that another has
 * taken over.
 */
@NullMarked
package dev.penstock.broker.protocols.pulse;

import org.jspecify.annotations.NullMarked;
