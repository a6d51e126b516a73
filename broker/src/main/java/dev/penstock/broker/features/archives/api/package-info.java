/** The routes of fills and replays. */
@NullMarked
package dev.penstock.broker.features.archives.api;

import org.jspecify.annotations.NullMarked;
