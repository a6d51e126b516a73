package dev.penstock.cluster.it;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * A table of the source that gets random writes and migrations. Only its secret column ever holds the text {@link #SECRET}, and
 * is first called {@code pw}. One thread.
 */
final class MigratedTable {

    static final String SECRET = "s3cret";

    enum Kind {
        /** It is replaced by copies, and the originals are dropped. */
        COPIED,
        /** Its columns take each other's names. It is never dropped, because then nothing could tell a lagging reader which was which. */
        REUSING,
        PARTITIONED,
        INHERITED;

        String firstName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final int IDS_PER_PART = 1_000;

    private final Kind kind;
    private final String schema;
    private final Random random;

    /** The columns of type text, beginning with the secret one. */
    private final List<String> texts = new ArrayList<>(List.of("pw", "name", "note"));

    private final List<String> freedNames = new ArrayList<>();
    private String name;
    private int counter;
    private int parts;
    private int scale = 2;

    MigratedTable(Kind kind, String schema, Random random) {
        this.kind = kind;
        this.schema = schema;
        this.random = random;
        this.name = kind.firstName();
    }

    String create() {
        String table =
                "create table " + table() + " (id int primary key, amount numeric(8,2), name text, pw text, note text)";
        return kind == Kind.PARTITIONED ? table + " partition by range (id); " + addPart() : table;
    }

    String secretColumn() {
        return texts.get(0);
    }

    String write() {
        String some = " where id % 3 = " + random.nextInt(3);
        String column = anyText();
        return switch (random.nextInt(6)) {
            case 0 -> "delete from " + table() + " where id % 7 = " + random.nextInt(7);
            case 1, 2 -> "update " + table() + " set " + column + " = " + value(column) + some;
            default -> insert();
        };
    }

    String insert() {
        int part = parts == 0 ? 0 : random.nextInt(parts);
        return "insert into " + (parts > 0 ? part(part) : table()) + " (id, amount, " + String.join(", ", texts)
                + ") values (" + (part * IDS_PER_PART + ++counter) + ", 0." + random.nextInt(100_000_000) + ", "
                + texts.stream().map(this::value).collect(Collectors.joining(", ")) + ")";
    }

    /** Returns the transactions of one migration. */
    List<String> migrate() {
        return switch (random.nextInt(11)) {
            case 0 -> List.of(rename(texts.get(0), freeName()));
            case 1 -> List.of(rename(anyText(), freeName()));
            case 2 -> List.of(add());
            case 3 -> List.of(texts.size() > 2 ? drop() : add());
            case 4 -> List.of(texts.size() > 1 ? drop() + "; " + add() : add());
            case 5 -> List.of(alter("alter amount type numeric(" + (++scale + 6) + "," + scale + ")"));
            case 6 -> List.of(alter("alter %1$s type text using %1$s || '+'".formatted(anyText())));
            case 7 -> List.of(alter("replica identity " + (random.nextBoolean() ? "full" : "default")));
            case 8 -> List.of(renameTable());
            default ->
                switch (kind) {
                    case COPIED -> replaceByCopy();
                    case REUSING -> List.of(swapNames());
                    case PARTITIONED, INHERITED -> List.of(addPart());
                };
        };
    }

    private String rename(String from, String to) {
        texts.set(texts.indexOf(from), to);
        freedNames.remove(to);
        freedNames.add(from);
        return alter("rename " + from + " to " + to);
    }

    private String swapNames() {
        String one = texts.get(0);
        String other = texts.get(texts.size() - 1);
        String aside = "c" + ++counter;
        return String.join("; ", rename(one, aside), rename(other, one), rename(aside, other));
    }

    private String add() {
        String column = freeName();
        texts.add(column);
        return alter("add " + column + " text"
                + List.of("", " default 'fixed'", " default md5(random()::text)")
                        .get(random.nextInt(3)));
    }

    private String drop() {
        String column = texts.remove(1 + random.nextInt(texts.size() - 1));
        freedNames.add(column);
        return alter("drop " + column);
    }

    private String renameTable() {
        String newName = kind.firstName() + ++counter;
        String statement = alter("rename to " + newName);
        name = newName;
        return statement;
    }

    private List<String> replaceByCopy() {
        String copy = schema + "." + kind.firstName() + "_new";
        return List.of(
                "create table " + copy + " (like " + table() + " including all)",
                "insert into " + copy + " table " + table(),
                "drop table " + table() + "; alter table " + copy + " rename to " + name);
    }

    private String addPart() {
        int first = parts * IDS_PER_PART;
        return "create table " + part(parts++)
                + (kind == Kind.PARTITIONED
                        ? " partition of " + table() + " for values from (" + first + ") to (" + (first + IDS_PER_PART)
                                + ")"
                        : " (primary key (id)) inherits (" + table() + ")");
    }

    private String freeName() {
        return kind == Kind.REUSING && !freedNames.isEmpty() && random.nextBoolean()
                ? freedNames.remove(random.nextInt(freedNames.size()))
                : "c" + ++counter;
    }

    private String anyText() {
        return texts.get(random.nextInt(texts.size()));
    }

    private String value(String column) {
        return "'" + (column.equals(texts.get(0)) ? SECRET : "open") + ++counter + "'";
    }

    private String alter(String action) {
        return "alter table " + table() + " " + action;
    }

    private String part(int number) {
        return schema + "." + kind.firstName() + "_part" + number;
    }

    private String table() {
        return schema + "." + name;
    }
}
