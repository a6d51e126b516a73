/** Plans which messages to grant next: pure decisions over the applied state and the log. Runs on the leader only. */
@NullMarked
package dev.penstock.broker.engine.planning;

import org.jspecify.annotations.NullMarked;
