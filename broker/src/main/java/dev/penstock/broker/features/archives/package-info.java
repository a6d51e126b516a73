/**
 * Fills streams from archives. {@code FillService} checks a range and creates its stream, and the leader's {@code FillTask} has a {@code Filler}
 * append the events. The end of the stream is all the progress that a fill has, so any leader can continue it.
 */
@NullMarked
package dev.penstock.broker.features.archives;

import org.jspecify.annotations.NullMarked;
