package dev.penstock.cluster.it;

import dev.penstock.client.Documents;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A library whose books are documents, and seeded transactions that change all of its tables. */
final class LibraryWorkload {

    static final Documents.Tree TREE =
            Documents.Tree.of("library.books", "publishers", "credits.authors (name)", "copies.loans");

    static final String JOIN = """
            select to_jsonb(b) || jsonb_build_object(
                'publishers', (select to_jsonb(p) from library.publishers p where p.id = b.publisher_id),
                'credits', array(
                    select to_jsonb(c) || jsonb_build_object('authors', jsonb_build_object('name', a.name))
                    from library.credits c join library.authors a on a.id = c.author_id where c.book_id = b.id order by c.author_id),
                'copies', array(
                    select to_jsonb(c) || jsonb_build_object('loans', array(
                        select to_jsonb(l) from library.loans l where l.copy_id = c.id order by l.id))
                    from library.copies c where c.book_id = b.id order by c.id))
            from library.books b
            """;

    /** The first publisher has so many books that its change is a large one. Only the credits have their parent in their identity. */
    private static final String SCHEMA = """
            create schema library;
            set search_path = library;
            create table publishers(id int primary key, name text);
            create table authors(id int primary key, name text, secret text);
            create table books(id int primary key, publisher_id int references publishers, title text);
            create table credits(book_id int references books on update cascade on delete cascade,
                                 author_id int references authors on delete cascade, primary key (book_id, author_id));
            create table copies(id int primary key, book_id int references books on update cascade on delete set null);
            create table loans(id int primary key, copy_id int references copies on update cascade on delete cascade) partition by hash (id);
            create table loans_0 partition of loans for values with (modulus 2, remainder 0);
            create table loans_1 partition of loans for values with (modulus 2, remainder 1);
            create index on books(publisher_id);
            create index on copies(book_id);
            insert into publishers select n, 'p' from generate_series(0, 3) n;
            insert into authors select n, 'a' from generate_series(0, 299) n;
            insert into books select n, case when n < 300 then mod(n, 4) else 0 end, 't' from generate_series(0, 1499) n;
            insert into credits select n / 2, mod(7 * n, 300) from generate_series(0, 599) n;
            insert into copies select n, mod(11 * n, 300) from generate_series(0, 249) n;
            insert into loans select n, n / 2 from generate_series(0, 199) n;
            grant usage on schema library to %1$s;
            grant select on all tables in schema library to %1$s;
            alter publication %2$s add table publishers, authors, books, credits, copies, loans
            """;

    /** Each # becomes a random id. */
    private static final List<String> CHANGES = List.of(
            "insert into books values (#, 1, 'new')",
            "update books set title = 't#', publisher_id = nullif(mod(#, 5), 4) where id = #",
            "update books set id = # where id = #",
            "delete from books where id = #",
            "insert into authors values (#, 'new')",
            "update authors set name = 'a#' where id = #",
            "update authors set secret = 's#' where id = #",
            "delete from authors where id = #",
            "insert into credits values (#, #)",
            "update credits set book_id = # where book_id = #",
            "insert into copies values (#, #)",
            "update copies set book_id = # where id = #",
            "update copies set id = # where id = #",
            "delete from copies where id = #",
            "insert into loans values (#, #)",
            "update loans set copy_id = # where id = #",
            "update loans set id = #, copy_id = # where id = #",
            "delete from loans where id = #");

    private static final int IDS = 300;
    private static final Pattern ID = Pattern.compile("#");

    private final TestPostgres postgres;
    private final Random random;

    LibraryWorkload(TestPostgres postgres, long seed) throws SQLException {
        this.postgres = postgres;
        this.random = new Random(seed);
        postgres.execute(SCHEMA.formatted(TestCluster.ROLE, TestCluster.PUBLICATION));
    }

    /** Commits this many transactions. A statement that violates a constraint is rolled back alone. */
    void commit(int transactions) throws SQLException {
        postgres.execute(Stream.concat(
                        Stream.of("set search_path = library"),
                        Stream.generate(this::transaction).limit(transactions))
                .toArray(String[]::new));
    }

    private String transaction() {
        return Stream.generate(() -> CHANGES.get(random.nextInt(CHANGES.size())))
                .limit(1 + random.nextInt(4))
                .map(sql -> ID.matcher(sql).replaceAll(id -> Integer.toString(random.nextInt(IDS))))
                .map(sql -> "begin " + sql + "; exception when integrity_constraint_violation then end;")
                .collect(Collectors.joining(" ", "do $$ begin ", " end $$"));
    }
}
