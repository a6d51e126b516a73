/** Warns of filters and transforms that do not fit the tables of their source. */
@NullMarked
package dev.penstock.broker.features.sources.warnings;

import org.jspecify.annotations.NullMarked;
