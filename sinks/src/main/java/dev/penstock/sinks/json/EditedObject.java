package dev.penstock.sinks.json;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** An object with some members replaced or added. All other members keep their bytes. */
record EditedObject(RawJson base, Map<String, Json> edits) implements Json {

    @Override
    public boolean isObject() {
        return true;
    }

    @Override
    public Json with(Map<String, ? extends Json> members) {
        Map<String, Json> all = new LinkedHashMap<>(edits);
        all.putAll(members);
        return new EditedObject(base, all);
    }

    @Override
    public void forEachMember(BiConsumer<String, Json> visitor) {
        forEachPair((name, value) -> visitor.accept(name.name(), value));
    }

    @Override
    public void writeTo(Output out) {
        out.write('{');
        long first = out.position();
        forEachPair((name, value) -> {
            if (out.position() > first) {
                out.write(',');
            }
            name.writeTo(out);
            out.write(':');
            value.writeTo(out);
        });
        out.write('}');
    }

    /** An edit is visited once, even if a json column repeats its name. */
    private void forEachPair(BiConsumer<RawJson, Json> visitor) {
        Map<String, Json> left = new LinkedHashMap<>(edits);
        base.forEachPair((name, value) -> {
            String text = name.name();
            Json shown = edits.containsKey(text) ? left.remove(text) : value;
            if (shown != null) {
                visitor.accept(name, shown);
            }
        });
        left.forEach((name, value) -> visitor.accept(RawJson.string(name), value));
    }
}
