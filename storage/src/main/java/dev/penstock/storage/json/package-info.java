/**
 * Reads and writes the JSON of events as bytes. An event may have 16 MiB, and a tree of it would take many times as much memory and
 * could change its numbers. Use Jackson for all JSON that is small, such as requests and settings.
 *
 * <ul>
 *   <li>To read JSON that Penstock has written, use {@link JsonSlice}. It is built on {@link JsonCursor} and {@link JsonScan},
 *       which the hot paths use directly. {@link ChunkedJsonCursor} reads a response that does not lie in one array.
 *   <li>To check JSON from outside, use {@link JsonSyntax}, or {@link StrictJsonReader} to read it in the same pass.
 *   <li>To build a value from others, use {@link JsonOutput}. To replace a few members, use {@link JsonDocument}.
 *   <li>To turn Postgres' text into JSON, use {@link JsonBytes}.
 * </ul>
 */
@NullMarked
package dev.penstock.storage.json;

import org.jspecify.annotations.NullMarked;
