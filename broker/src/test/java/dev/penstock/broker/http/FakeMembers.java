package dev.penstock.broker.http;

import dev.penstock.broker.features.members.MemberControl;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** One member, and a record of the changes that were asked for. Thread-safe. */
public final class FakeMembers implements MemberControl {

    public final List<Change> asked = new CopyOnWriteArrayList<>();
    public volatile boolean changing;

    @Override
    public Members members() {
        return new Members(changing, Optional.of("n1"), List.of(new Voter("n1", "n1-0000beef", "a:7800", "a:7900")));
    }

    @Override
    public CompletableFuture<Members> change(Change change) {
        asked.add(change);
        return CompletableFuture.completedFuture(members());
    }
}
