/**
 * Requests, responses and errors, for all protocols. A request passes {@code server}, {@code route} and {@code auth},
 * and then reaches the handler of a feature or a protocol. {@code peer} is the channel between nodes.
 */
@NullMarked
package dev.penstock.broker.http;

import org.jspecify.annotations.NullMarked;
