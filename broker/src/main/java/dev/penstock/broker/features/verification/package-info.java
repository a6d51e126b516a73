/**
 * Verifications, which compare the copy of a sink with its source. The package {@code compare} has the method.
 *
 * <p>A request or a schedule only stores the wish, in the {@code VerificationField} of the sink's group. {@link Verifier} runs
 * what is stored, so a new leader begins again where an old one has failed. The stored result has counts, and the keys of the rows stay in
 * the memory of the leader that found them. {@link Reconciliations} derives all other comparisons from the states of the tables.
 */
@NullMarked
package dev.penstock.broker.features.verification;

import org.jspecify.annotations.NullMarked;
