/** The sink that sends to a queue of Amazon SQS. */
@NullMarked
package dev.penstock.broker.features.destinations.sqs;

import org.jspecify.annotations.NullMarked;
