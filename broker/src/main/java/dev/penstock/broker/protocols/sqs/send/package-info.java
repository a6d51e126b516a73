/** Sends messages to queues, through the source's database. */
@NullMarked
package dev.penstock.broker.protocols.sqs.send;

import org.jspecify.annotations.NullMarked;
