/** Schedules the tasks that only a ready leader runs, and ends the leases and delays that are due. */
@NullMarked
package dev.penstock.broker.engine.tasks;

import org.jspecify.annotations.NullMarked;
