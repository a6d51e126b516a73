/** Helpers for the texts of messages. */
@NullMarked
package dev.penstock.broker.base.text;

import org.jspecify.annotations.NullMarked;
