package dev.penstock.storage.json;

import java.util.ArrayList;
import java.util.List;

/**
 * Builds a text that may have megabytes. It keeps short parts and joins them once, because a {@link StringBuilder} that grows
 * takes up to three times the memory of its result. One use.
 */
public final class TextBuilder {

    /** The length of the parts in which long texts are handled. */
    public static final int PART_LENGTH = 16 << 10;

    private final List<String> parts = new ArrayList<>();
    private final StringBuilder last = new StringBuilder();
    private int lengthOfParts;

    public TextBuilder append(String text) {
        if (text.length() < PART_LENGTH) {
            last.append(text);
            endFullPart();
        } else {
            endPart();
            parts.add(text);
            lengthOfParts += text.length();
        }
        return this;
    }

    public TextBuilder append(int codePoint) {
        last.appendCodePoint(codePoint);
        endFullPart();
        return this;
    }

    private void endFullPart() {
        if (last.length() >= PART_LENGTH) {
            endPart();
        }
    }

    private void endPart() {
        parts.add(last.toString());
        lengthOfParts += last.length();
        last.setLength(0);
    }

    public int length() {
        return lengthOfParts + last.length();
    }

    public String build() {
        if (parts.isEmpty()) {
            return last.toString();
        }
        endPart();
        return String.join("", parts);
    }
}
