/** The catalogue of alerts, and the pure rules that find them in what the nodes report. */
@NullMarked
package dev.penstock.broker.alerts;

import org.jspecify.annotations.NullMarked;
