/** SQS' older Query protocol, translated to AWS JSON and back. */
@NullMarked
package dev.penstock.broker.protocols.sqs.query;

import org.jspecify.annotations.NullMarked;
