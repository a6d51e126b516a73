/** The one way in which {@code penstock bench} and {@code peers/run} warm up, measure in turn, wait, and summarize. */
@NullMarked
package dev.penstock.cluster.measure;

import org.jspecify.annotations.NullMarked;
