package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.JoinedTable;
import dev.penstock.replicator.log.DocumentLog;
import dev.penstock.storage.model.KeyHash;
import dev.penstock.storage.model.LinkPage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The values of the join columns of each row as of the builder's position, for tables whose events lack the old ones. Keys that differ only
 * in their last two digits share a page, so a table with a serial key needs one row of the state for a hundred of its own. One thread.
 */
final class Links {

    /** The changed pages of one step. */
    private static final int MAX_CHANGED_BYTES = 256 << 10;

    private static final int MAX_UNCONFIRMED_BYTES = 2 << 20;

    /** What a page costs beside its content. It keeps the pages of a step below the limit of a command. */
    private static final int BYTES_PER_PAGE = 32;

    private static final int SHARED_DIGITS = 2;
    private static final KeyHash HASH = new KeyHash("", "");

    /** Follows each text in a page. No text of Postgres has it. */
    private static final String END = "\0";

    private final DocumentLog log;
    private final Map<Long, Map<List<String>, List<String>>> changed = new HashMap<>();
    private final Map<Long, byte[]> unconfirmed = new HashMap<>();
    private long set;
    private long changedBytes;
    private long unconfirmedBytes;

    Links(DocumentLog log, long set) {
        this.log = log;
        this.set = set;
    }

    long set() {
        return set;
    }

    void startOver(long newSet) {
        set = newSet;
        changed.clear();
        changedBytes = 0;
        confirmed();
    }

    /** Returns no values if the row is joined to nothing. */
    List<String> get(JoinedTable table, List<String> key) {
        long number = pageOf(table, key);
        Map<List<String>, List<String>> page = changed.get(number);
        if (page != null) {
            return page.getOrDefault(key, List.of());
        }
        return parse(table, stored(number)).getOrDefault(key, List.of());
    }

    /** @param values empty to remove the link */
    void put(JoinedTable table, List<String> key, List<String> values) {
        Map<List<String>, List<String>> page = changed.computeIfAbsent(pageOf(table, key), number -> {
            byte[] stored = stored(number);
            changedBytes += BYTES_PER_PAGE + stored.length;
            return parse(table, stored);
        });
        if (values.isEmpty()) {
            page.remove(key);
        } else {
            page.put(key, values);
            changedBytes += size(key) + size(values);
        }
    }

    private static int size(List<String> texts) {
        int size = 0;
        for (String text : texts) {
            size += text.length() + 1;
        }
        return size;
    }

    /** Returns whether the changes are enough for one step. */
    boolean isFull() {
        return changedBytes >= MAX_CHANGED_BYTES;
    }

    /** Returns the changed pages, which the caller stores together with the position that they belong to. */
    List<LinkPage> take() {
        List<LinkPage> pages = new ArrayList<>();
        changed.forEach((number, page) -> pages.add(new LinkPage(number, bytes(page))));
        pages.forEach(page -> unconfirmed.put(page.number(), page.links()));
        unconfirmedBytes += changedBytes;
        changed.clear();
        changedBytes = 0;
        return pages;
    }

    boolean holdsMany() {
        return unconfirmedBytes > MAX_UNCONFIRMED_BYTES;
    }

    /** The state has all pages that were taken. */
    void confirmed() {
        unconfirmed.clear();
        unconfirmedBytes = 0;
    }

    private byte[] stored(long number) {
        byte[] bytes = unconfirmed.get(number);
        return bytes == null ? log.links(set, number) : bytes;
    }

    /** The lowest byte is the table, so that no two tables share a page. */
    private static long pageOf(JoinedTable table, List<String> key) {
        byte[] text = String.join(END, key).getBytes(StandardCharsets.UTF_8);
        int end = text.length;
        while (end > 0 && end > text.length - SHARED_DIGITS && text[end - 1] >= '0' && text[end - 1] <= '9') {
            end--;
        }
        return (HASH.of(text, 0, end) << Byte.SIZE | table.index()) & Long.MAX_VALUE;
    }

    private static byte[] bytes(Map<List<String>, List<String>> page) {
        StringBuilder texts = new StringBuilder();
        page.forEach((key, values) -> {
            key.forEach(text -> texts.append(text).append(END));
            values.forEach(text -> texts.append(text).append(END));
        });
        return texts.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static Map<List<String>, List<String>> parse(JoinedTable table, byte[] bytes) {
        List<String> texts = List.of(new String(bytes, StandardCharsets.UTF_8).split(END, -1));
        int ofKey = table.key().size();
        int ofLink = ofKey + table.tree().on().size();
        Map<List<String>, List<String>> page = new LinkedHashMap<>();
        for (int at = 0; at + ofLink < texts.size(); at += ofLink) {
            page.put(texts.subList(at, at + ofKey), texts.subList(at + ofKey, at + ofLink));
        }
        return page;
    }
}
