/**
 * API keys that the cluster stores: created on the leader, replicated with their secrets encrypted, looked up on every
 * node. Independent of HTTP, which defines what a scope means.
 */
@NullMarked
package dev.penstock.broker.features.keys;

import org.jspecify.annotations.NullMarked;
