/** The routes that start, show and cancel the verification of a sink. */
@NullMarked
package dev.penstock.broker.features.verification.api;

import org.jspecify.annotations.NullMarked;
