/** The HTTP routes for backups, with their requests and responses. */
@NullMarked
package dev.penstock.broker.features.backups.api;

import org.jspecify.annotations.NullMarked;
