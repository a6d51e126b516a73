package dev.penstock.cluster.it;

import java.util.List;
import java.util.Random;

/**
 * Seeded transactions on tables with cascades, a cycle of foreign keys, unique and deferrable constraints, and one without a key. Each
 * transaction counts a step, and a view has a digest of all tables, so one query tells whether a copy is in a state that the source had.
 */
final class ShopWorkload {

    static final String TABLES = "wallets, carts, lines, seats, ranks, tags, state";

    static final String SCHEMA = """
            create table wallets (id int primary key, balance int not null, last_cart int);
            create table carts (id int primary key, wallet int not null references wallets);
            alter table wallets add foreign key (last_cart) references carts on delete set null on update cascade deferrable initially deferred;
            create table lines (id bigserial primary key, of int not null references carts on delete cascade on update cascade);
            create table seats (id int primary key, seat int unique, place int unique deferrable);
            create table ranks (id int primary key deferrable, holder int);
            alter table ranks replica identity full;
            create table tags (post int, tag text);
            alter table tags replica identity full;
            create table state (id int primary key, step int);
            create view present as select md5(string_agg(r, '' order by r collate "C")) as digest from (
              select 'a' || t::text from wallets t union all select 'o' || t::text from carts t union all select 'l' || t::text from lines t
              union all select 's' || t::text from seats t union all select 'r' || t::text from ranks t union all select 't' || t::text from tags t) t(r)
            """;

    static final String ROWS = """
            insert into wallets select g, 0, g from generate_series(1, 50) g;
            insert into carts select g, g from generate_series(1, 50) g;
            insert into lines (of) select g % 50 + 1 from generate_series(1, 400) g;
            insert into seats select g, g, g from generate_series(1, 50) g;
            insert into ranks select g, g / 2 from generate_series(1, 8) g;
            insert into tags select g % 50, null from generate_series(1, 400) g;
            insert into state values (1, 0)
            """;

    /** In each line, $a and $b stand for two different numbers up to 50. */
    private static final List<String> CHANGES = """
            update wallets set balance = balance - $b where id = $a; update wallets set balance = balance + $b where id = $b
            delete from carts where id = $a; insert into carts values ($a, $b); insert into lines (of) values ($a), ($a)
            delete from carts where id = $a; update wallets set last_cart = $a where id = $b; insert into carts values ($a, $b)
            delete from carts where id = $b; update carts set id = $b where id = $a
            delete from carts where id = $a; with later as (insert into carts values ($a, $b)) insert into lines (of) values ($a)
            insert into lines (of) select id from carts, generate_series(1, 60) where id = $a
            update seats set seat = 0 where seat = $a; update seats set seat = $a where seat = $b; update seats set seat = $b where seat = 0
            update seats set place = $a + $b - place where place in ($a, $b)
            update ranks set id = id + 1
            insert into tags values ($a, null), ($a, null); delete from tags where ctid = (select min(ctid) from tags where post = $b)
            update tags set tag = 't$b' where post = $a
            """.lines().toList();

    private final Random random;
    private int steps;

    ShopWorkload(long seed) {
        this.random = new Random(seed);
    }

    int steps() {
        return steps;
    }

    String nextTransaction() {
        StringBuilder sql = new StringBuilder("begin; ");
        for (int left = random.nextInt(3); left >= 0; left--) {
            int a = random.nextInt(50);
            int b = (a + 1 + random.nextInt(49)) % 50;
            sql.append(CHANGES.get(random.nextInt(CHANGES.size()))
                            .replace("$a", String.valueOf(a + 1))
                            .replace("$b", String.valueOf(b + 1)))
                    .append("; ");
        }
        steps++;
        return sql + "update state set step = " + steps + "; commit";
    }
}
