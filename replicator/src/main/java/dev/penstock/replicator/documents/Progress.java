package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.EpochMicros;
import dev.penstock.replicator.feed.JoinedTable;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.log.DocumentLog;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.DocumentProgress;
import dev.penstock.storage.model.DocumentScan;
import dev.penstock.storage.model.DocumentShape;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.LinkPage;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.Timer;
import dev.penstock.storage.model.TimerProgress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** A builder's progress, which is ahead of the stored one by the writes in its {@link Outbox}. One thread. */
final class Progress {

    private static final int MAX_OVERSIZED = 100;
    private static final int MAX_KEY_CHARACTERS = 200;
    private static final int MAX_PROBLEM_CHARACTERS = 2_000;

    private final TableName table;
    private final boolean isTimer;
    private final String rebuildCommand;
    private final long id;
    private final Ports ports;
    private final Scans scans;
    private final Links links;
    private final SnapshotGate gate;
    private final Set<String> oversized;
    private SentDocuments sent;
    private DocumentProgress.Sent known;
    private DocumentProgress saved;
    private long revision;
    private long position;
    private DocumentShape shape;
    private boolean mustTruncate;
    private boolean hasMoreOversized;
    private Optional<DocumentProgress.Problem> problem;
    private Optional<TimerProgress> timer;
    private int restarts;

    Progress(DocumentState stored, Ports ports) {
        this.table = stored.definition().table();
        this.isTimer = stored.definition().isTimer();
        this.rebuildCommand = stored.definition().rebuildCommand();
        this.timer = stored.progress().timer();
        this.id = stored.id();
        this.ports = ports;
        this.saved = stored.progress();
        this.scans = new Scans(saved.scans());
        this.links = new Links(ports.documents(), saved.linkSet());
        this.known = saved.sent();
        this.sent = new SentDocuments(ports.documents(), known.set());
        this.oversized = new LinkedHashSet<>(saved.oversized().keys());
        this.hasMoreOversized = saved.oversized().more();
        this.revision = saved.revision();
        this.position = saved.position();
        this.shape = saved.shape();
        this.mustTruncate = saved.mustTruncate();
        this.problem = saved.problem();
        this.gate = saved.scans().stream().anyMatch(scan -> scan.kind() == DocumentScan.Kind.BUILD && !scan.hasBegun())
                ? new SnapshotGate()
                : SnapshotGate.resumed();
    }

    long revision() {
        return revision;
    }

    long position() {
        return position;
    }

    void moveTo(long offset) {
        position = offset;
    }

    Scans scans() {
        return scans;
    }

    Links links() {
        return links;
    }

    SentDocuments sent() {
        return sent;
    }

    boolean knowsAllSent() {
        return known.isComplete();
    }

    boolean resends() {
        return known.resends();
    }

    /** Returns whether a build is running that leaves out the documents whose state readers have got. */
    boolean buildsOnlyChanged() {
        return known.set() != 0 && !resends() && isBuilding();
    }

    boolean isBuilding() {
        return scans.all().stream().anyMatch(scan -> scan.kind() == DocumentScan.Kind.BUILD);
    }

    /** Returns whether this definition has no stored states of documents yet. */
    boolean lacksStates() {
        return known.set() == 0;
    }

    void built() {
        know(known.set(), true, false);
        timer = timer.map(TimerProgress::built);
    }

    TimerProgress timer() {
        return timer.orElseThrow();
    }

    void reach(Instant horizon, long wallMillis) {
        timer = Optional.of(timer().reaching(EpochMicros.of(horizon), wallMillis));
    }

    /** Notes that the next change to be read has this commit time. An unfinished scan stands for earlier ones. */
    void pass(long commitMicros) {
        if (scans.all().isEmpty()) {
            timer = timer.map(one -> one.passing(commitMicros));
        }
    }

    void noteHeld(String key, boolean isHeld) {
        String shown = cut(key, MAX_KEY_CHARACTERS);
        timer = timer.map(
                one -> one.holding(isHeld ? one.held().plus(shown) : one.held().minus(shown)));
    }

    void noteAlarmingFiring() {
        timer = timer.map(one -> one.holding(one.held().plusFired()));
    }

    void noteIndex(boolean isLacking) {
        timer = timer.map(one -> one.lackingIndex(isLacking));
    }

    private void know(long set, boolean isComplete, boolean resends) {
        sent = set == sent.set() ? sent : new SentDocuments(ports.documents(), set);
        known = set == 0 ? known : new DocumentProgress.Sent(set, known.key(), isComplete, resends, known.leftOut());
    }

    SnapshotGate gate() {
        return gate;
    }

    /** Changes whenever the keys that were found for earlier events have become void. */
    int restarts() {
        return restarts;
    }

    /** Compares the catalog with that of the last build, and starts what is needed. */
    void adopt(DocumentPlan plan, long newRevision) throws SourceFault, BackfillRefused {
        DocumentShape now = Shapes.upTo(plan, shape.lastPartition());
        if (newRevision == revision) {
            requireNoneUncovered(plan);
        }
        boolean firesHeld = isTimer && adoptTimer(plan);
        boolean isNew = lacksStates();
        // No event can name a document whose key has other columns or types.
        truncateIf(known.set() != 0 && known.key() != Shapes.key(plan));
        know(
                isNew ? newId() : known.set(),
                isNew ? !mayHaveSent() : known.isComplete(),
                known.resends() || newRevision != revision);
        if (now.content() != shape.content()) {
            gate.restart();
        }
        if (now.root() != shape.root()) {
            restart(plan);
        } else if (isNew
                || firesHeld
                || newRevision != revision
                || now.content() != shape.content()
                || Shapes.hasAttachedRows(plan, shape.lastPartition())) {
            rebuild(plan);
        } else if (!shape.links().containsAll(now.links())) {
            touchAll(plan, true);
        } else if (now.links().isEmpty()) {
            relink(plan);
        }
        shape = Shapes.of(plan);
        revision = newRevision;
        known = known.set() == 0
                ? known
                : new DocumentProgress.Sent(
                        known.set(), Shapes.key(plan), known.isComplete(), known.resends(), plan.leftOut());
    }

    /** Returns whether the operator has decided to fire the held rows. */
    private boolean adoptTimer(DocumentPlan plan) {
        Timer rule = plan.timer().orElseThrow();
        TimerProgress.Basis basis = Shapes.basis(plan, rule);
        TimerProgress was = timer.orElse(TimerProgress.first(basis));
        timer = Optional.of(was.on(basis).under(rule.control()));
        ports.source().startClockAt(EpochMicros.instant(was.horizon()));
        return rule.control().round()
                > Math.max(was.held().round(), rule.control().dismissedBelow());
    }

    private void requireNoneUncovered(DocumentPlan plan) throws BackfillRefused {
        for (JoinedTable joined : plan.tables()) {
            for (TableColumn column : joined.shown()) {
                if (known.leftOut().contains(DocumentPlan.idOf(joined, column.id()))) {
                    throw new BackfillRefused(joined.tree().table().text() + " has given the name " + column.name()
                            + " to a column that the " + plan.root().tree().noun()
                            + " leave out: change the definition, or show that column with " + rebuildCommand);
                }
            }
        }
    }

    private boolean mayHaveSent() {
        return revision > 0
                || ports.log().tables().latest().stream()
                        .anyMatch(
                                version -> version.isDerived() && version.name().equals(table));
    }

    /** Builds all documents again, because some may be gone without events. Unless their keys are known, it removes all of them first. */
    void restart(DocumentPlan plan) throws SourceFault, BackfillRefused {
        truncateIf(!known.isComplete() && mayHaveSent());
        position = ports.log().endOffset();
        restarts++;
        gate.restart();
        rebuild(plan);
    }

    void rebuild(DocumentPlan plan) throws SourceFault, BackfillRefused {
        scans.replaceByBuild(
                ports.source().estimate(DocumentSource.Roots.ALL), !isTimer && known.set() != 0 && revision > 0);
        relink(plan);
        forgetOversized();
    }

    /** Handles a change that may concern any document. */
    void touchAll(DocumentPlan plan, boolean outdatesLinks) throws SourceFault, BackfillRefused {
        scans.add(DocumentSource.Roots.ALL, position, ports.source().estimate(DocumentSource.Roots.ALL));
        if (outdatesLinks) {
            relink(plan);
        }
    }

    private void relink(DocumentPlan plan) {
        links.startOver(plan.linked().isEmpty() ? 0 : newId());
        scans.relink(plan.linked().stream().map(JoinedTable::index).toList(), position);
    }

    boolean mustTruncate() {
        return mustTruncate;
    }

    /** A timer forgets a row only when an event deletes it, because rows that are loaded or attached again must not fire again. */
    void truncateIf(boolean isNeeded) {
        mustTruncate |= isNeeded && !isTimer;
    }

    void truncated() {
        mustTruncate = false;
        know(known.set() == 0 ? 0 : newId(), true, known.resends());
        forgetOversized();
    }

    private void forgetOversized() {
        oversized.clear();
        hasMoreOversized = false;
    }

    void noteSize(DocumentSource.Document document) {
        if (document.oversized() || !oversized.isEmpty()) {
            String key = cut(new String(document.absence().key(), StandardCharsets.UTF_8), MAX_KEY_CHARACTERS);
            if (!document.oversized()) {
                oversized.remove(key);
            } else if (oversized.size() < MAX_OVERSIZED) {
                oversized.add(key);
            } else {
                hasMoreOversized |= !oversized.contains(key);
            }
        }
    }

    /** Returns whether the problem is news. */
    boolean report(boolean isBroken, String text) {
        long since = problem.map(DocumentProgress.Problem::sinceWallMillis).orElseGet(System::currentTimeMillis);
        problem = Optional.of(new DocumentProgress.Problem(isBroken, cut(text, MAX_PROBLEM_CHARACTERS), since));
        return !problem.equals(saved.problem());
    }

    void recovered() {
        problem = Optional.empty();
    }

    private static String cut(String text, int characters) {
        return text.length() > characters ? text.substring(0, characters) + "…" : text;
    }

    boolean isUnsaved() {
        return !current().equals(saved);
    }

    void save() throws SourceFault, BackfillRefused {
        save(List.of(), List.of());
    }

    /** Stores one batch with the new progress. That ends the source's transaction. */
    void save(List<ChangeEvent> events, List<LinkPage> links) throws SourceFault, BackfillRefused {
        List<LinkPage> pages = sent.take();
        pages.addAll(links);
        if (!events.isEmpty() || !pages.isEmpty() || isUnsaved()) {
            ports.outbox().send(write(events, current(), pages), ports.source());
        }
    }

    /** Stores a batch that is not the last one of its step. The count of held rows goes with the pages that record them. */
    void savePart(List<ChangeEvent> events) {
        List<LinkPage> pages = sent.take();
        if (!events.isEmpty() || !pages.isEmpty()) {
            ports.outbox().add(write(events, isTimer ? saved.holding(timer().held()) : saved, pages));
        }
    }

    private Write write(List<ChangeEvent> events, DocumentProgress next, List<LinkPage> pages) {
        DocumentLog log = ports.documents();
        DocumentLog.Step step = new DocumentLog.Step(table.table(), id, saved.token(), next.withToken(newId()), pages);
        saved = step.progress();
        return events.isEmpty()
                ? new Write.Advance(() -> log.advance(step))
                : new Write.Events(table, events, 0, batch -> log.append(step, batch));
    }

    private DocumentProgress current() {
        return new DocumentProgress(
                saved.token(),
                revision,
                position,
                links.set(),
                shape,
                mustTruncate,
                scans.all(),
                new DocumentProgress.Oversized(List.copyOf(oversized), hasMoreOversized),
                problem,
                known,
                timer);
    }

    private static long newId() {
        return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    }
}
