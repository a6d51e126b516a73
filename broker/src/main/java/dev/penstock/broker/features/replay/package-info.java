/** Replays, which give a group a range of its stream again, beside its live messages. */
@NullMarked
package dev.penstock.broker.features.replay;

import org.jspecify.annotations.NullMarked;
