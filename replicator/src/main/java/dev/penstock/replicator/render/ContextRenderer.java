package dev.penstock.replicator.render;

import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.JsonSyntax;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TransactionContext;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Makes the stored form of a {@link TransactionContext} from the text that an application wrote. Any role can write that text, so
 * the result has only what every reader and a {@code jsonb} column can take. It has no line breaks, and each name once. Pure.
 */
public final class ContextRenderer {

    /** Why a text is no context. The words are a part of the API. */
    public enum Refusal {
        NOT_JSON,
        NOT_AN_OBJECT,
        TOO_LARGE,
        UNSUPPORTED_VALUE;

        public byte[] stored() {
            return JsonOutput.quoted(name().toLowerCase(Locale.ROOT)).bytes();
        }
    }

    private static final int MAX_DEPTH = 16;
    private static final int MAX_NUMBER_CHARACTERS = 100;

    /** Postgres cannot store a number with a much larger exponent, even if a double can take it as zero. */
    private static final Pattern SHORT_EXPONENT = Pattern.compile("[^eE]+([eE][+-]?\\d{1,3})?");

    private ContextRenderer() {}

    /** An empty text clears the context, so its result is empty too. */
    public static byte[] render(byte[] bytes, int from, int to) {
        if (from == to) {
            return ChangeEvent.ABSENT;
        }
        if (to - from > TransactionContext.MAX_BYTES) {
            return Refusal.TOO_LARGE.stored();
        }
        if (!JsonSyntax.isValue(bytes, from, to)) {
            return Refusal.NOT_JSON.stored();
        }
        JsonSlice json = new JsonSlice(bytes, from, to - from).trimmed();
        if (!json.isObject()) {
            return Refusal.NOT_AN_OBJECT.stored();
        }
        return json.depth() <= MAX_DEPTH && isSupported(json)
                ? compact(json).bytes()
                : Refusal.UNSUPPORTED_VALUE.stored();
    }

    private static boolean isSupported(JsonSlice json) {
        if (json.isObject()) {
            return json.members().entrySet().stream()
                    .allMatch(member -> isText(member.getKey()) && isSupported(member.getValue()));
        }
        if (json.isArray()) {
            return json.elements().allMatch(ContextRenderer::isSupported);
        }
        return json.isNumber() ? isOrdinaryNumber(json.written()) : isText(json.text());
    }

    private static boolean isOrdinaryNumber(String number) {
        return number.length() <= MAX_NUMBER_CHARACTERS
                && SHORT_EXPONENT.matcher(number).matches()
                && Double.isFinite(Double.parseDouble(number));
    }

    /** An escape can stand for U+0000 or for half of a surrogate pair. */
    private static boolean isText(String text) {
        return text.codePoints()
                .noneMatch(c -> c == 0 || (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE));
    }

    private static JsonSlice compact(JsonSlice json) {
        if (json.isObject()) {
            Map<String, JsonSlice> members = json.members();
            members.replaceAll((name, value) -> compact(value));
            return JsonOutput.object(members);
        }
        return json.isArray()
                ? JsonOutput.array(json.elements().map(ContextRenderer::compact).toList())
                : json;
    }
}
