/** SQS' JSON protocol: input, responses and errors, which its operations share. */
@NullMarked
package dev.penstock.broker.protocols.sqs;

import org.jspecify.annotations.NullMarked;
