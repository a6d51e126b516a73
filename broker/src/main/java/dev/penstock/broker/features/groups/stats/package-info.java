/** Rates and an hour of their history, which the leader samples and the other nodes copy. Nothing of it is in the log. */
@NullMarked
package dev.penstock.broker.features.groups.stats;

import org.jspecify.annotations.NullMarked;
