/** The HTTP routes for resource files, with their requests and responses. */
@NullMarked
package dev.penstock.broker.features.resources.api;

import org.jspecify.annotations.NullMarked;
