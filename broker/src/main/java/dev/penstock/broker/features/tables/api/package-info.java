/** The HTTP routes for tables, with their requests and responses. */
@NullMarked
package dev.penstock.broker.features.tables.api;

import org.jspecify.annotations.NullMarked;
