package dev.penstock.broker.http;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.expressions.JsonOutput;
import dev.penstock.broker.expressions.JsonSlice;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/** Builds JSON from values that are JSON already, so that their numbers keep every digit. Stateless. */
public final class RawJson {

    private RawJson() {}

    public static byte[] object(Map<String, byte[]> members) {
        JsonOutput object = JsonOutput.object();
        members.forEach((name, value) -> object.put(name, JsonSlice.of(value)));
        return object.finish().bytes();
    }

    public static byte[] string(String text) {
        return Json.bytes(out -> out.writeString(text));
    }

    /** Writes a member with such a value to a generator of {@link Json}. */
    public static void write(JsonGenerator out, String name, JsonSlice value) throws IOException {
        out.writeFieldName(name);
        // The generator takes raw values only as text, so the bytes go past it.
        out.writeRawValue("");
        out.flush();
        ((OutputStream) out.getOutputTarget()).write(value.bytes(), value.from(), value.length());
    }
}
