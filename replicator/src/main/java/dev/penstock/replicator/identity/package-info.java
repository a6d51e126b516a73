/** The guard: which replica identity lets the application write to a published table, and all advice that follows from that. Pure. */
@NullMarked
package dev.penstock.replicator.identity;

import org.jspecify.annotations.NullMarked;
