/** Explains groups and events to operators: what is unsettled, what is blocked and why. Changes nothing. */
@NullMarked
package dev.penstock.broker.features.groups.inspect;

import org.jspecify.annotations.NullMarked;
