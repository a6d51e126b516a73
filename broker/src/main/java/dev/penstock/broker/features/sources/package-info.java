/** The databases that the cluster reads, and the changes that operators make to them. */
@NullMarked
package dev.penstock.broker.features.sources;

import org.jspecify.annotations.NullMarked;
