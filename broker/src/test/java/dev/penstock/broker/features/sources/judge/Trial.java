package dev.penstock.broker.features.sources.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.features.sources.judge.Story.Twist;
import dev.penstock.broker.features.sources.judge.Story.Way;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

/**
 * Plays a story with a source and a Postgres of its own. No step depends on time: a transaction ends only when each reader is done or names a
 * transaction that it waits for, and rows change while a chunk stands at the {@link Shop#BARRIER}.
 */
final class Trial implements AutoCloseable {
    /** No trial moves the leader during another one's request that cannot be repeated. */
    private static final Object LEADER = new Object();

    private final Api api;
    private final String name;
    private final String source;
    private final Story story;
    private final Shop shop;
    private final List<Reader> readers = new ArrayList<>();
    private final List<Reader> bystanders = new ArrayList<>();
    private final List<Pending> pending = new ArrayList<>();

    Trial(TestCluster cluster, String name, Story story) throws IOException, SQLException {
        this.api = new Api(cluster);
        this.name = name;
        this.source = "sources/" + name;
        this.story = story;
        this.shop = new Shop(story);
    }

    void run() throws Exception {
        prepareSource();
        publishAndAsk();
        finish();
    }

    private void publishAndAsk() throws Exception {
        if (story.way() == Way.RESYNC) {
            createReaders();
            loseSlot();
            publishBesideTransactions();
            for (Reader reader : readers) {
                if (reader.wish.kind() == Wish.Kind.DOCUMENTS) {
                    reader.askForExistingRows();
                }
            }
        } else if (story.way().widens() && story.has(Twist.PUBLISHED_HALFWAY)) {
            createReaders();
            askForExistingRows();
            until("the barrier", shop::isAtBarrier);
            publishBesideTransactions();
        } else {
            publishBesideTransactions();
            createReaders();
            askForExistingRows();
        }
    }

    private void finish() throws Exception {
        while (!pending.isEmpty()) {
            awaitReaders();
            if (story.has(Twist.LEADER_MOVES_DURING_WAIT) && pending.size() == 1) {
                moveLeader();
                awaitReaders();
            }
            pending.remove(pending.size() - 1).end();
        }
        awaitReaders();
        for (Reader reader : readers) {
            if (reader.wish.kind() == Wish.Kind.MIRROR && story.hasStandby()) {
                compareBesideWaitingCommit(reader);
            }
        }
        shop.stopWriting();
        awaitReaders();
        for (Reader reader : readers) {
            new Verdict(story, shop, reader).require();
        }
        if (!story.namesEverybody()) {
            requireBystandersSpared();
        }
    }

    /** A consumer gets existing rows only if it keeps a copy or a request names it, also if it comes later and reads the whole stream. */
    private void requireBystandersSpared() throws Exception {
        addBystander("earliest");
        for (Reader bystander : bystanders) {
            bystander.beginWait();
            until("the bystander", bystander::isDone);
            assertThat(bystander.events().stream()
                            .filter(event -> event.get("action").asText().equals("read"))
                            .count())
                    .as("the existing rows that the bystander %s has got", bystander.name)
                    .isZero();
        }
    }

    private void addBystander(String start) throws IOException {
        Reader bystander = new Reader(api, name, name + "b" + bystanders.size(), Wish.of(Wish.Kind.GROUP, Wish.ALL));
        bystanders.add(bystander);
        bystander.createAsBystander(start);
    }

    /** A mirror keeps a copy, so it needs no name. */
    private String resyncRequest() {
        return story.namesEverybody()
                ? "{'accept':['shared_backfill']}"
                : readers.stream()
                        .filter(reader ->
                                reader.wish.kind() == Wish.Kind.GROUP || reader.wish.kind() == Wish.Kind.WEBHOOK)
                        .map(reader -> "'" + reader.name + "'")
                        .collect(Collectors.joining(",", "{'groups':[", "]}"));
    }

    private void prepareSource() throws Exception {
        if (story.way() == Way.ADOPTED_SLOT) {
            shop.postgres.execute("select pg_create_logical_replication_slot('" + name + "', 'pgoutput')");
        } else if (story.way() != Way.NEW_SOURCE) {
            addSource();
        }
    }

    private void addSource() throws IOException {
        api.post(
                "sources",
                "{'name':'%1$s','slot':'%1$s','publication':'pub','url':'%2$s'}".formatted(name, shop.url("postgres")));
        awaitSource("streaming");
    }

    private void loseSlot() throws Exception {
        api.post(source + "/pause", "{}");
        await().atMost(Api.TIMEOUT)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(() -> shop.postgres.execute("select pg_drop_replication_slot('" + name + "')"));
        api.post(source + "/resume", "{}");
        awaitSource("stopped");
    }

    /** Postgres itself makes a new slot and an attachment wait for the transaction. */
    private void publishBesideTransactions() throws Exception {
        Pending earlier = shop.writeBeforePublication();
        FutureTask<Boolean> publishing = new FutureTask<>(this::publish);
        new Thread(publishing, "publishing").start();
        until("the publication", () -> publishing.isDone() || shop.has("""
                pg_stat_activity where wait_event_type = 'Lock' and query ~* 'replication_slot|attach partition'"""));
        if (publishing.isDone()) {
            pending.add(earlier);
        } else {
            earlier.end();
        }
        publishing.get();
        if (!story.has(Twist.QUIET)) {
            pending.add(shop.writeAfterPublication());
        }
    }

    private boolean publish() throws Exception {
        switch (story.way()) {
            case NEW_SOURCE, ADOPTED_SLOT -> addSource();
            case ADD_TABLE -> api.post(source + "/tables", "{'tables':['app.orders']}");
            case PATTERN -> api.post(source + "/tables", "{'tables':['app.*']}");
            case ALTER_PUBLICATION -> shop.postgres.execute("alter publication pub add table app.orders");
            case ROW_FILTER, COLUMN_LIST ->
                shop.postgres.execute("alter publication pub set table noise, kinds, app.orders");
            case PARTITION ->
                shop.postgres.execute("alter table app.orders attach partition app.low for values from (0) to (1000)");
            case RESYNC -> {
                synchronized (LEADER) {
                    awaitSource("stopped");
                    api.post(source + "/resync", resyncRequest());
                }
            }
        }
        return true;
    }

    private void createReaders() throws IOException {
        for (Wish wish : story.wishes()) {
            Reader reader = new Reader(api, name, name + "r" + readers.size(), wish);
            readers.add(reader);
            reader.create(shop);
        }
        addBystander("latest");
    }

    private void askForExistingRows() throws IOException {
        for (Reader reader : readers) {
            reader.askForExistingRows();
        }
    }

    private void awaitReaders() throws Exception {
        for (Reader reader : readers) {
            reader.beginWait();
            await().atMost(Api.TIMEOUT).pollInSameThread().untilAsserted(() -> {
                passBarrier();
                assertThat(reader.isDone() || namesPending(reader))
                        .as("%s is done or waits: %s", reader.wish, reader.status())
                        .isTrue();
            });
        }
    }

    private boolean namesPending(Reader reader) throws IOException {
        String status = reader.status();
        return pending.stream().anyMatch(one -> one.isNamedIn(status));
    }

    private void passBarrier() throws Exception {
        if (shop.isAtBarrier()) {
            if (!story.has(Twist.QUIET)) {
                shop.changeManyRows();
            }
            if (story.has(Twist.LEADER_MOVES_DURING_CHUNK)) {
                moveLeader();
            }
            shop.openBarrier();
        }
    }

    private void compareBesideWaitingCommit(Reader mirror) throws Exception {
        // A batch with a changed key would make the sink itself wait for the commit.
        shop.stopWriting();
        awaitReaders();
        Pending commit = shop.writeBeforeComparison();
        awaitReaders();
        api.post("sinks/" + mirror.name + "/verify", "{'repair':true}");
        until(
                "the comparison",
                () -> commit.isNamedIn(mirror.status())
                        || !api.get("sinks/" + mirror.name + "/verification").hasNonNull("running"));
        assertThat(shop.ordersIn("copy", "n = 15 and v = 1"))
                .as("the waiting update in the mirror")
                .hasSize(1);
        commit.end();
    }

    private void moveLeader() {
        synchronized (LEADER) {
            String target = "{'to':'n" + (1 + api.cluster().follower()) + "'}";
            TestCluster.endOfChange(() -> api.send("POST", "cluster/transfer-leader", target));
        }
    }

    private void awaitSource(String state) {
        until(
                "a source that is " + state,
                () -> api.get(source).path("state").asText().equals(state));
    }

    private static void until(String what, Callable<Boolean> condition) {
        await(what).atMost(Api.TIMEOUT).until(condition);
    }

    @Override
    public void close() throws IOException {
        try (shop) {
            readers.forEach(Reader::close);
            bystanders.forEach(Reader::close);
            synchronized (LEADER) {
                api.cluster().deleteSource(name);
            }
        }
    }
}
