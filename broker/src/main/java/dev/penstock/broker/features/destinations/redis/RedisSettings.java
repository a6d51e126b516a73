package dev.penstock.broker.features.destinations.redis;

import dev.penstock.broker.features.destinations.queues.QueueOptions;
import dev.penstock.broker.features.destinations.queues.Servers;

/** Where a sink connects, and what it takes as a confirmation. */
record RedisSettings(Servers servers, String positionKey, int replicas, boolean fsync, QueueOptions options) {}
