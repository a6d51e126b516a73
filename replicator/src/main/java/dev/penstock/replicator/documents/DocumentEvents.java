package dev.penstock.replicator.documents;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.storage.json.JsonDocument;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TableColumn;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes the events of documents from their former states. Old values have only the members that the plan still shows. Pure. */
record DocumentEvents(List<TableColumn> columns, List<String> key) {
    /** Above this size, the old values might not fit into the event. */
    private static final int MAX_WITH_OLD_VALUES = 15 << 20;

    List<String> keyOf(ChangeEvent event) {
        JsonSlice values = JsonSlice.of(event.key());
        return key.stream().map(name -> values.member(name).text()).toList();
    }

    static ChangeEvent.Builder as(Action action, ChangeEvent read) {
        return new ChangeEvent.Builder(read.position(), action, read.subject())
                .key(read.key())
                .keyHash(read.keyHash())
                .record(read.record())
                .unparsed(read.unparsed());
    }

    ChangeEvent deleted(ChangeEvent absence, byte[] former) {
        Map<String, JsonSlice> members = shown(JsonSlice.of(former), columns).members();
        members.putAll(JsonSlice.of(absence.record()).members());
        return as(Action.DELETE, absence)
                .record(JsonDocument.object(members).bytes())
                .build();
    }

    /** A member that the former state lacks counts as changed, with an old value that is omitted. */
    ChangeEvent updated(ChangeEvent found, byte[] former) {
        Map<String, JsonSlice> old = found.record().length > MAX_WITH_OLD_VALUES
                ? Map.of()
                : JsonSlice.of(former).members();
        Map<String, JsonSlice> now = JsonSlice.of(found.record()).members();
        Map<String, JsonSlice> changes = new LinkedHashMap<>();
        List<JsonSlice> omitted = new ArrayList<>();
        for (TableColumn column : columns) {
            JsonSlice was = old.get(column.name());
            if (key.contains(column.name())) {
                continue;
            }
            if (was == null) {
                omitted.add(JsonOutput.quoted(column.name()));
            } else if (!was.isWrittenLike(now.getOrDefault(column.name(), JsonSlice.NULL))) {
                changes.put(column.name(), shown(was, column.type().members()));
            }
        }
        ChangeEvent.Builder update = as(Action.UPDATE, found)
                .changes(
                        changes.isEmpty()
                                ? ChangeEvent.ABSENT
                                : JsonDocument.object(changes).bytes());
        if (!omitted.isEmpty()) {
            String unparsed = found.unparsed().length == 0 ? "[]" : new String(found.unparsed(), UTF_8);
            update.unparsed((unparsed + ",\"changes_omitted\":"
                            + JsonOutput.array(omitted).written())
                    .getBytes(UTF_8));
        }
        return update.build();
    }

    /** Returns false if the two states differ at most in which members they have, as after a migration. */
    boolean hasOtherValues(ChangeEvent found, byte[] former) {
        return differ(JsonSlice.of(former), JsonSlice.of(found.record()), columns);
    }

    private static boolean differ(JsonSlice was, JsonSlice now, List<TableColumn> members) {
        if (members.isEmpty() || was.isNull() || now.isNull() || was.isObject() != now.isObject()) {
            return !was.isWrittenLike(now);
        }
        if (!now.isObject()) {
            Iterator<JsonSlice> former = was.elements().iterator();
            return now.elements().anyMatch(row -> !former.hasNext() || differ(former.next(), row, members))
                    || former.hasNext();
        }
        Map<String, JsonSlice> old = was.members();
        Map<String, JsonSlice> present = now.members();
        return members.stream()
                .anyMatch(column -> old.containsKey(column.name())
                        && differ(
                                old.get(column.name()),
                                present.getOrDefault(column.name(), JsonSlice.NULL),
                                column.type().members()));
    }

    private static JsonSlice shown(JsonSlice value, List<TableColumn> members) {
        if (members.isEmpty() || value.isNull()) {
            return value;
        }
        if (!value.isObject()) {
            return JsonOutput.array(
                    value.elements().map(row -> shown(row, members)).toList());
        }
        Map<String, JsonSlice> all = value.members();
        JsonOutput object = JsonOutput.object();
        members.forEach(column -> Optional.ofNullable(all.get(column.name()))
                .ifPresent(member ->
                        object.put(column.name(), shown(member, column.type().members()))));
        return object.finish();
    }
}
