/** The kinds of consumer, and what each of them can do (docs/internals/writing-a-sink.md). */
@NullMarked
package dev.penstock.base.kinds;

import org.jspecify.annotations.NullMarked;
