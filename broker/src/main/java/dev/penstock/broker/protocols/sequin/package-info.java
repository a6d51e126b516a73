/** Sequin's pull API, spoken to the same groups. */
@NullMarked
package dev.penstock.broker.protocols.sequin;

import org.jspecify.annotations.NullMarked;
