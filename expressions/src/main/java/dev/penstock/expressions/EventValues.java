package dev.penstock.expressions;

import dev.penstock.expressions.lineage.ColumnNames;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventBatch;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The event that an expression reads: as it is stored for a filter, and as it is delivered for a value. One thread. */
sealed interface EventValues {

    /** The slice is empty if the event has the fragment's default. */
    JsonSlice fragment(Fragment fragment);

    Value metadata(MetadataMember member);

    Omissions omissions();

    int bytes();

    default ColumnNames names() {
        return ColumnNames.AS_WRITTEN;
    }

    /** An event of a batch, whose bodies are decompressed only when a fragment is read. */
    record Stored(EventAt event) implements EventValues {

        /** Each fragment follows its length. */
        @Override
        public JsonSlice fragment(Fragment fragment) {
            if (fragment.isOfContext()) {
                return context(fragment);
            }
            return stored(fragment.place());
        }

        @Override
        public Omissions omissions() {
            return Omissions.stored(stored(EventBatch.FRAGMENTS));
        }

        /** The last fragment is there only if it is not empty. */
        JsonSlice stored(int index) {
            byte[] bodies = event.bodies().get();
            int at = event.columns().bodyStart(event.index());
            for (int i = 0; i < index; i++) {
                at += Integer.BYTES + intAt(bodies, at);
            }
            return at == event.columns().bodyStart(event.index() + 1)
                    ? JsonSlice.ABSENT
                    : new JsonSlice(bodies, at + Integer.BYTES, intAt(bodies, at));
        }

        @Override
        public Value metadata(MetadataMember member) {
            return member.of(event);
        }

        @Override
        public ColumnNames names() {
            return event.names();
        }

        @Override
        public int bytes() {
            return event.columns().valueBytes(event.index());
        }

        private JsonSlice context(Fragment fragment) {
            int length = event.columns().contexts().length(event.index());
            if (length == 0) {
                return JsonSlice.ABSENT;
            }
            JsonSlice stored =
                    new JsonSlice(event.bodies().get(), event.columns().contextStart(event.index()), length);
            return stored.isObject() == (fragment == Fragment.CONTEXT) ? stored : JsonSlice.ABSENT;
        }

        private static int intAt(byte[] bytes, int at) {
            return (bytes[at] & 0xff) << 24
                    | (bytes[at + 1] & 0xff) << 16
                    | (bytes[at + 2] & 0xff) << 8
                    | (bytes[at + 3] & 0xff);
        }
    }

    /** An event with the metadata and the context of another, but with its own action and row, and without old values. */
    record Assumed(EventValues other, Action action, JsonSlice record, JsonSlice key) implements EventValues {

        @Override
        public JsonSlice fragment(Fragment fragment) {
            return switch (fragment) {
                case RECORD -> record;
                case KEY -> key;
                case CHANGES -> JsonSlice.ABSENT;
                case UNCHANGED, EVENT, CONTEXT, CONTEXT_ERROR -> other.fragment(fragment);
            };
        }

        @Override
        public Value metadata(MetadataMember member) {
            return member == MetadataMember.ACTION ? new Value.Text(action.word()) : other.metadata(member);
        }

        @Override
        public Omissions omissions() {
            return other.omissions();
        }

        @Override
        public int bytes() {
            return other.bytes();
        }

        @Override
        public ColumnNames names() {
            return other.names();
        }
    }

    /** The native JSON of an event, which is parsed only if the expression reads it. */
    final class Delivered implements EventValues {
        private final JsonSlice json;
        private final ColumnNames names;
        private @Nullable Map<String, JsonSlice> members;
        private @Nullable Map<String, JsonSlice> metadata;

        Delivered(byte[] json, ColumnNames names) {
            this.json = JsonSlice.of(json);
            this.names = names;
        }

        @Override
        public ColumnNames names() {
            return names;
        }

        @Override
        public JsonSlice fragment(Fragment fragment) {
            return switch (fragment) {
                case RECORD -> member("record");
                case CHANGES -> member("changes");
                case UNCHANGED -> member("unchanged");
                case KEY -> ofMetadata("key");
                case EVENT -> json;
                case CONTEXT -> metadata().getOrDefault("context", JsonSlice.ABSENT);
                case CONTEXT_ERROR -> metadata().getOrDefault("context_error", JsonSlice.ABSENT);
            };
        }

        @Override
        public Value metadata(MetadataMember member) {
            JsonSlice value = member == MetadataMember.ACTION ? member("action") : ofMetadata(member.word());
            if (value.isNull()) {
                return Value.Missing.NULL;
            }
            String text = value.text();
            Instant moment = member.kind() == ValueType.TIME ? Moments.parse(text) : null;
            if (moment != null) {
                return new Value.Time(moment);
            }
            return member.kind() == ValueType.NUMBER ? FragmentReader.number(text) : new Value.Text(text);
        }

        @Override
        public Omissions omissions() {
            return Omissions.of(ofMetadata(Omissions.MEMBER));
        }

        @Override
        public int bytes() {
            return json.length();
        }

        private JsonSlice member(String name) {
            if (members == null) {
                members = json.members();
            }
            return members.getOrDefault(name, JsonSlice.NULL);
        }

        private JsonSlice ofMetadata(String name) {
            return metadata().getOrDefault(name, JsonSlice.NULL);
        }

        private Map<String, JsonSlice> metadata() {
            if (metadata == null) {
                metadata = member("metadata").members();
            }
            return metadata;
        }
    }
}
