/** Finds out whether a slot is this cluster's and continues its log, records a gap if it does not, and accepts one for an operator. */
@NullMarked
package dev.penstock.replicator.gaps;

import org.jspecify.annotations.NullMarked;
