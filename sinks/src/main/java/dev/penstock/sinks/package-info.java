/** The interface of a sink, and below it one package for each kind of destination. Knows nothing of Raft or of leases. */
@NullMarked
package dev.penstock.sinks;

import org.jspecify.annotations.NullMarked;
