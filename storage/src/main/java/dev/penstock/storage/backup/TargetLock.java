package dev.penstock.storage.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps a prune from deleting files that a running backup counts on. Each side writes a file and then looks for one of the other
 * side, so at least one of them gives way. Backups do not exclude each other. Used by one thread.
 */
final class TargetLock implements AutoCloseable {

    enum Purpose {
        BACKUP,
        PRUNE
    }

    private static final String FOLDER = "locks/";
    private static final Pattern NAME = Pattern.compile(FOLDER + "(backup|prune)_([0-9]{1,18})_([0-9a-f-]+)");
    private static final Duration RENEWED_AFTER = Duration.ofMinutes(1);

    /** The holder gives up well before others ignore its file. The difference is how far clocks may be apart. */
    private static final Duration LOST_AFTER = Duration.ofMinutes(10);

    private static final Duration IGNORED_AFTER = Duration.ofMinutes(30);

    /** For the lock of an earlier leader: the nodes watch each other's clocks, and a holder that finds its file gone gives up. */
    private static final Duration IGNORED_BY_PEERS_AFTER = Duration.ofMinutes(3);

    private final BackupTarget target;
    private final String purpose;
    private final InstantSource clock;
    private final LockHolder holder;
    private long writtenMillis;

    private TargetLock(BackupTarget target, Purpose purpose, LockHolder holder, InstantSource clock) {
        this.holder = holder;
        this.target = target;
        this.purpose = purpose.name().toLowerCase(Locale.ROOT);
        this.clock = clock;
        this.writtenMillis = clock.millis();
    }

    static TargetLock take(BackupTarget target, Purpose purpose, LockHolder holder, InstantSource clock)
            throws IOException {
        TargetLock lock = new TargetLock(target, purpose, holder, clock);
        target.write(lock.name(lock.writtenMillis), new byte[0]);
        try {
            lock.requireNoConflict();
        } catch (IOException e) {
            lock.close();
            throw e;
        }
        return lock;
    }

    private void requireNoConflict() throws IOException {
        for (String file : target.list(FOLDER).keySet()) {
            Matcher other = NAME.matcher(file);
            if (!other.matches() || file.equals(name(writtenMillis))) {
                continue;
            }
            LockHolder owner = new LockHolder(other.group(3));
            Duration valid = holder.isPeerOf(owner) ? IGNORED_BY_PEERS_AFTER : IGNORED_AFTER;
            if (owner.equals(holder) || writtenMillis - Long.parseLong(other.group(2)) >= valid.toMillis()) {
                target.delete(file);
            } else if (!other.group(1).equals(purpose)) {
                throw new TargetBusyException(
                        "a " + other.group(1) + " is running in this target; if its process has ended, wait "
                                + valid.toMinutes() + " minutes or delete " + target + "/" + file);
            }
        }
    }

    /** Call it before each step that relies on the lock. */
    void renew() throws IOException {
        long nowMillis = clock.millis();
        if (nowMillis - writtenMillis >= LOST_AFTER.toMillis()) {
            throw new IOException("the " + purpose + " made no progress for " + LOST_AFTER.toMinutes()
                    + " minutes, so its lock on " + target + " has expired");
        }
        if (nowMillis - writtenMillis >= RENEWED_AFTER.toMillis()) {
            requireHeld();
            String old = name(writtenMillis);
            target.write(name(nowMillis), new byte[0]);
            writtenMillis = nowMillis;
            target.delete(old);
        }
    }

    /** Fails if somebody has deleted the lock, or if the target is another one than at the start, as after an unmount. */
    void requireHeld() throws IOException {
        if (!isHeld()) {
            throw new IOException("the lock of the " + purpose + " has vanished from " + target);
        }
    }

    boolean isHeld() throws IOException {
        return target.list(FOLDER).containsKey(name(writtenMillis));
    }

    private String name(long millis) {
        return FOLDER + purpose + "_" + millis + "_" + holder.name();
    }

    /** Works on an interrupted thread too, so that a node that stops leaves no lock. */
    @Override
    public void close() throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            target.delete(name(writtenMillis));
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
