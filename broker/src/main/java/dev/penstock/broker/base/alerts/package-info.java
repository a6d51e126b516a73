/** The catalogue of alerts, and the pure rules that find them in what the nodes report. */
@NullMarked
package dev.penstock.broker.base.alerts;

import org.jspecify.annotations.NullMarked;
