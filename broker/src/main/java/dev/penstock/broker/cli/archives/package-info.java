/** The commands that verify, query and replay an archive. */
@NullMarked
package dev.penstock.broker.cli.archives;

import org.jspecify.annotations.NullMarked;
