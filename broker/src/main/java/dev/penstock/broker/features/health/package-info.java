/** Collects what the nodes report, and turns the findings of all features into alerts. */
@NullMarked
package dev.penstock.broker.features.health;

import org.jspecify.annotations.NullMarked;
