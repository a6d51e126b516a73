/** Streams for Prisma Pulse's client: subscriptions and rows in Prisma's JSON, over WebSocket. */
@NullMarked
package dev.penstock.broker.protocols.pulse;

import org.jspecify.annotations.NullMarked;
