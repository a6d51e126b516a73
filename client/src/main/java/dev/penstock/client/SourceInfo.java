package dev.penstock.client;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Source: a Postgres database with its slot and publication.
 *
 * @param phase {@code intent}, {@code ready} or {@code stopped}, as stored in the log
 * @param state current state at the leader, such as {@code streaming}
 * @param code {@code ok}, or the code of the problem; stable, for programs
 * @param detail problem, or reason why Postgres retains WAL, with the remedy; else null
 * @param stopReason reason why the source is stopped; else null
 * @param epoch number of the part of the stream between two gaps
 * @param lagBytes WAL that no quorum has stored yet
 * @param warnings only from {@link Sources#add}: what the caller may not expect; null if there is nothing to say
 */
public record SourceInfo(
        String name,
        String database,
        String slot,
        String publication,
        String phase,
        String state,
        String code,
        @Nullable String detail,
        @Nullable String stopReason,
        int epoch,
        String lastCommitLsn,
        String confirmedLsn,
        String durableLsn,
        long lagBytes,
        @Nullable List<String> warnings) {}
