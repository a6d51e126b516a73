/** The HTTP routes for groups, with their requests and responses. */
@NullMarked
package dev.penstock.broker.features.groups.api;

import org.jspecify.annotations.NullMarked;
