package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsFailure.SqsError;
import dev.penstock.broker.protocols.sqs.SqsInput;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The entries of a batch. What is wrong with the batch as a whole is refused before any entry is carried out. Stateless. */
final class BatchEntries {

    private static final int MAX_ENTRIES = 10;
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9_-]{1,80}");

    private BatchEntries() {}

    record Entry(String id, String handle, OptionalInt visibilitySeconds) {}

    record Structure(String id, SqsInput members) {}

    /** @param kind of the entries, as AWS' messages name it */
    static List<Entry> of(SqsInput input, String kind) {
        List<Entry> entries = new ArrayList<>();
        for (Structure structure : structures(input, kind)) {
            SqsInput members = structure.members();
            String handle =
                    members.text("ReceiptHandle").orElseThrow(() -> missing(kind, entries.size(), "ReceiptHandle"));
            entries.add(new Entry(structure.id(), handle, members.integer("VisibilityTimeout")));
        }
        return entries;
    }

    /** Entries with members of any kind. */
    static List<Structure> structures(SqsInput input, String kind) {
        List<SqsInput> all = input.structures("Entries");
        if (all.isEmpty()) {
            throw new SqsFailure(SqsError.EMPTY_BATCH, "There should be at least one " + kind + " in the request.");
        }
        if (all.size() > MAX_ENTRIES) {
            throw new SqsFailure(
                    SqsError.TOO_MANY_ENTRIES,
                    "Maximum number of entries per request are " + MAX_ENTRIES + ". You have sent " + all.size() + ".");
        }
        List<Structure> structures = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        Matcher validId = ID.matcher("");
        for (SqsInput members : all) {
            String id = members.text("Id").orElseThrow(() -> missing(kind, structures.size(), "Id"));
            if (!validId.reset(id).matches()) {
                throw new SqsFailure(
                        SqsError.INVALID_ENTRY_ID,
                        "A batch entry id can only contain alphanumeric characters, hyphens and underscores."
                                + " It can be at most 80 letters long.");
            }
            if (!ids.add(id)) {
                throw new SqsFailure(SqsError.IDS_NOT_DISTINCT, "Id " + id + " repeated.");
            }
            structures.add(new Structure(id, members));
        }
        return structures;
    }

    /** Names the member as AWS does, also where the request is JSON: {@code DeleteMessageBatchRequestEntry.1.Id}. */
    private static SqsFailure missing(String kind, int index, String member) {
        return SqsFailure.missing(kind + "." + (index + 1) + "." + member);
    }
}
