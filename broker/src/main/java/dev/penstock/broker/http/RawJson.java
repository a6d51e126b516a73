package dev.penstock.broker.http;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Builds JSON from values that are JSON already, so that their numbers keep every digit. Stateless. */
public final class RawJson {

    private RawJson() {}

    public static byte[] object(Map<String, byte[]> members) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write('{');
        members.forEach((name, value) -> {
            if (out.size() > 1) {
                out.write(',');
            }
            out.writeBytes(string(name));
            out.write(':');
            out.writeBytes(value);
        });
        out.write('}');
        return out.toByteArray();
    }

    public static byte[] string(String text) {
        return Json.bytes(out -> out.writeString(text));
    }

    /** Writes a member with such a value. */
    public static void write(JsonGenerator out, String name, byte[] value) throws IOException {
        out.writeFieldName(name);
        out.writeRawValue(new String(value, StandardCharsets.UTF_8));
    }
}
