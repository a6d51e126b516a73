package dev.penstock.base.text;

/** Text that was copied from a terminal or a page. Stateless. */
public final class Pasted {

    private Pasted() {}

    /** Removes the spaces with which psql pads a value. Web pages and chats turn them into no-break spaces. */
    public static String stripped(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isSpace(text.charAt(from))) {
            from++;
        }
        while (to > from && isSpace(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    private static boolean isSpace(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c);
    }
}
