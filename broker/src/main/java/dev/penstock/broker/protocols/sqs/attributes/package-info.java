/** Attributes of queues: their checks, and their mapping to a group's settings. */
@NullMarked
package dev.penstock.broker.protocols.sqs.attributes;

import org.jspecify.annotations.NullMarked;
