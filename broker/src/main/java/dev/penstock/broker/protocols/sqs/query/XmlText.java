package dev.penstock.broker.protocols.sqs.query;

import dev.penstock.replicator.envelope.AttributeRules;

/**
 * Text for XML 1.0. Characters that it cannot contain, not even escaped (most control characters, unpaired surrogates,
 * U+FFFE and U+FFFF), become U+FFFD: one of them would make a client reject the whole response. Stateless.
 */
final class XmlText {

    private static final char REPLACEMENT = '\uFFFD';

    private XmlText() {}

    /** Replaces invalid characters, without escaping. */
    static String carried(String text) {
        if (AttributeRules.areValidCharacters(text)) {
            return text;
        }
        StringBuilder carried = new StringBuilder(text.length());
        text.codePoints().forEach(c -> carried.appendCodePoint(AttributeRules.isValidCharacter(c) ? c : REPLACEMENT));
        return carried.toString();
    }

    /** Replaces invalid characters, and escapes. A parser would read a bare carriage return as a line feed. */
    static String escaped(String text) {
        return carried(text)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("\r", "&#xD;");
    }
}
