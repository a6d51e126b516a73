/**
 * Leader tasks: read the slots, end leases and delays, make and redrive dead letters, trim streams. Only a ready leader
 * runs them.
 */
@NullMarked
package dev.penstock.broker.engine.tasks;

import org.jspecify.annotations.NullMarked;
