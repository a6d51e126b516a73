/** What a type of sink implements, and what it gets from the node. */
@NullMarked
package dev.penstock.broker.features.destinations.types;

import org.jspecify.annotations.NullMarked;
