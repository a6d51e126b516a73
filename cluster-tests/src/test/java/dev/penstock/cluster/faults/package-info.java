/** The fault matrix: a cluster on machines of its own, a seeded nemesis, and the judging of what consumers and operators saw. */
@NullMarked
package dev.penstock.cluster.faults;

import org.jspecify.annotations.NullMarked;
