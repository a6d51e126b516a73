/** What all commands share: the connection to a node, common options, output and exit codes. */
@NullMarked
package dev.penstock.broker.cli.common;

import org.jspecify.annotations.NullMarked;
