/** The client that sends the requests of webhooks. */
@NullMarked
package dev.penstock.broker.base.httpclient;

import org.jspecify.annotations.NullMarked;
