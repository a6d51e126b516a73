/** The routes of replays. */
@NullMarked
package dev.penstock.broker.features.replay.api;

import org.jspecify.annotations.NullMarked;
