/** The HTTP routes for members, with their requests and responses. */
@NullMarked
package dev.penstock.broker.features.members.api;

import org.jspecify.annotations.NullMarked;
