package dev.penstock.broker.features.verification.judge;

import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** One thing that can happen to a copy. Each works after any others, so a failing list can be shortened. */
record Step(String what, String table, int number) {
    /** Statements at the source, in which @ is a table and # a number. Those that Postgres refuses have no effect. */
    static final List<String> WRITES = """
            insert into @ (id, shown, v, big) select g, g % 2 = 0, 'new#', repeat(md5('#' || g), 100) from generate_series(#, # + 3) g on conflict do nothing
            update @ set v = 'changed#' where id % 3 = # % 3
            update @ set shown = not shown where id % 4 = # % 4
            delete from @ where id % 7 = # % 7
            update @ set id = id + 100 where id % 5 = # % 5
            update @ set id = 999 where id = 2; update @ set id = 2 where id = 4; update @ set id = 4 where id = 999
            update @ set shown = true where id = 1; update @ set id = 500 + # where id = 1; insert into @ (id, shown, big) values (1, true, repeat('#x', 2000))
            update comments set post = (select min(id) from posts where id > # / 2) where id % 2 = # % 2
            truncate @ cascade; insert into @ (id, shown) values (#, true)""".lines().toList();

    static final List<String> MIGRATIONS = """
            alter table @ add c# int
            alter table @ add c# text default 'old'
            alter table @ add c# text default md5(random()::text)
            alter table @ drop note
            alter table @ drop note; alter table @ add note text
            alter table @ rename note to remark
            alter table @ rename shown to visible
            alter table @ alter v type text using upper(v)
            alter table @ alter shown type boolean using not shown
            alter table @ alter id type bigint using id + 1000
            alter table @ drop constraint @_pkey, add primary key (id, stage)
            alter table @ add k# serial, drop constraint if exists @_pkey, add primary key (k#)
            alter table @ alter note type varchar(10#)
            alter type stage add value 'l#'
            alter type stage rename value 'live' to 'published'
            create table logs_3 partition of logs for values from (200) to (300); alter table logs_3 replica identity full; insert into logs (id, shown) values (200 + #, true)
            drop table logs_1
            alter publication pub drop table extra; alter table extra rename to old#; create table extra (like old#, primary key (id, stage)) partition by hash (id); create table extra# partition of extra for values with (modulus 1, remainder 0); insert into extra table old#; alter publication pub add table extra; drop table old#
            truncate logs_2
            alter table extra rename to later
            alter table later rename to extra
            drop table extra
            create table fresh (like extra including all); insert into fresh select * from extra where id % 2 = 0; alter publication pub add table fresh; drop table extra; alter table fresh rename to extra
            create table parts_3 partition of parts for values from (200) to (300); insert into parts (id, shown) values (200 + #, true)
            create table parts_4 (like parts including all); insert into parts_4 (id, shown) values (300 + #, true); alter table parts attach partition parts_4 for values from (300) to (400)
            alter table parts detach partition parts_2
            alter table parts detach partition parts_2; delete from parts_2 where id % 2 = 0; insert into parts_2 (id, shown) values (150 + 2 * #, true); alter table parts attach partition parts_2 for values from (6) to (200)
            drop table parts_1
            truncate parts_2
            truncate parts_1, parts_2
            alter publication pub add table extra
            alter publication pub drop table @; delete from @ where id % 3 = 0; alter publication pub add table @
            alter publication pub drop table extra; alter publication pub add table extra where (id > # / 2)
            alter publication pub drop table extra""".lines().toList();

    /** What operators do, by the last part of its route, and what happens to them. {@link World} has each. */
    static final List<String> ACTIONS = List.of(
            "seek",
            "skip",
            "redrive",
            "pause",
            "resume",
            "backfills",
            "verify",
            "filter",
            "transform",
            "target",
            "gap",
            "snapshot",
            "go-back",
            "transfer-leader",
            "row-security",
            "second-writer",
            "view",
            "foreign-rows");

    static List<Step> draw(long seed, int count) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<List<String>> kinds = List.of(WRITES, WRITES, MIGRATIONS, MIGRATIONS, ACTIONS, ACTIONS, List.of("wait"));
        return Stream.generate(() -> draw(any(kinds, random), random))
                .limit(count)
                .toList();
    }

    static Step draw(List<String> kind, Random random) {
        return new Step(any(kind, random), any(World.TABLES, random), 1 + random.nextInt(20));
    }

    private static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    String sql() {
        return what.replace("@", table).replace("#", Integer.toString(number));
    }

    @Override
    public String toString() {
        return what.contains(" ") ? sql() : what + " " + table + " " + number;
    }
}
