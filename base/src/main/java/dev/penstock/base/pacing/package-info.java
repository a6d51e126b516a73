/**
 * Computes how long work has to wait: {@code ExponentialBackoff} after a failure, and {@code RateLimiter} to keep a rate. The caller passes
 * in the time and the random numbers, and does the waiting itself, so simulations can use both.
 */
@NullMarked
package dev.penstock.base.pacing;

import org.jspecify.annotations.NullMarked;
