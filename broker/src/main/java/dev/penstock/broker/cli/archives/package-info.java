/** The commands that verify and query an archive, and fill a stream from it. */
@NullMarked
package dev.penstock.broker.cli.archives;

import org.jspecify.annotations.NullMarked;
