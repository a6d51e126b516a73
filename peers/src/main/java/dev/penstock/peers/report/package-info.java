/** The figures of a comparison, and their tables. */
@NullMarked
package dev.penstock.peers.report;

import org.jspecify.annotations.NullMarked;
