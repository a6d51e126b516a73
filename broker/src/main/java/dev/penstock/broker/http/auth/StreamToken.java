package dev.penstock.broker.http.auth;

import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.EventFilter;
import java.time.Instant;

/**
 * Leave to follow one stream for a while.
 *
 * @param filter of the events that may be seen
 * @param transform what may be seen of each event
 * @param tableVersion the number of the stream's newest table version when the token was made, which tells what its names mean
 * @param followsTables false for a token of a release whose filters selected no partitions and no renamed tables
 * @param acceptsMissingOldValues true if its filter takes an old value that Postgres has not sent for missing
 * @param hidesUnmatched true if it hides the old values of rows that its filter did not select
 */
public record StreamToken(
        String stream,
        EventFilter filter,
        Transform transform,
        Instant expires,
        int tableVersion,
        boolean followsTables,
        boolean acceptsMissingOldValues,
        boolean hidesUnmatched,
        TokenStart start) {}
