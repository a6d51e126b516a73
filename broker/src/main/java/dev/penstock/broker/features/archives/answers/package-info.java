/**
 * Knows from when an archive can show each table as it was, and takes the backfills that this needs. The stream forgets versions, gaps and
 * backfills, so an {@code AnswerRecord} keeps what they meant. {@code Observation} brings it up to the present, {@code Answers} says what follows for
 * each table, and the leader's {@code BackfillTask} stores the record and starts what is due. Only that task does IO.
 */
@NullMarked
package dev.penstock.broker.features.archives.answers;

import org.jspecify.annotations.NullMarked;
