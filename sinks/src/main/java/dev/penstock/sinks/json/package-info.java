/** Reads and edits the JSON of events in place, because a tree of small values takes more than twenty times their bytes. */
@NullMarked
package dev.penstock.sinks.json;

import org.jspecify.annotations.NullMarked;
