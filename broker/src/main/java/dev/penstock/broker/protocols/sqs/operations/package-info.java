/** Operations of SQS on queues, which are groups. {@link dev.penstock.broker.protocols.sqs.operations.SqsRoutes} lists them. */
@NullMarked
package dev.penstock.broker.protocols.sqs.operations;

import org.jspecify.annotations.NullMarked;
