/** Puts the routes of all features together, and serves their description. */
@NullMarked
package dev.penstock.broker.node.api;

import org.jspecify.annotations.NullMarked;
