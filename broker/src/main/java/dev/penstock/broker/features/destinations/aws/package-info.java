/** What the sinks for SQS and SNS share: credentials, requests of ten messages, and the meaning of errors. */
@NullMarked
package dev.penstock.broker.features.destinations.aws;

import org.jspecify.annotations.NullMarked;
