/** Receives, acknowledges, extends and releases messages; what every protocol is a view of. */
@NullMarked
package dev.penstock.broker.engine.delivery;

import org.jspecify.annotations.NullMarked;
