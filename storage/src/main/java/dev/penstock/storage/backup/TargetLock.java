package dev.penstock.storage.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.UUID;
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
    private static final Pattern NAME = Pattern.compile(FOLDER + "(backup|prune)_([0-9]{1,18})_[0-9a-f-]+");
    private static final Duration RENEWED_AFTER = Duration.ofMinutes(1);

    /** The holder gives up well before others ignore its file. The difference is how far clocks may be apart. */
    private static final Duration LOST_AFTER = Duration.ofMinutes(10);

    private static final Duration IGNORED_AFTER = Duration.ofMinutes(30);

    private final BackupTarget target;
    private final String purpose;
    private final InstantSource clock;
    private final UUID holder = UUID.randomUUID();
    private long writtenMillis;

    private TargetLock(BackupTarget target, Purpose purpose, InstantSource clock) {
        this.target = target;
        this.purpose = purpose.name().toLowerCase(Locale.ROOT);
        this.clock = clock;
        this.writtenMillis = clock.millis();
    }

    static TargetLock take(BackupTarget target, Purpose purpose, InstantSource clock) throws IOException {
        TargetLock lock = new TargetLock(target, purpose, clock);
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
            if (!other.matches() || other.group(1).equals(purpose)) {
                continue;
            }
            if (writtenMillis - Long.parseLong(other.group(2)) < IGNORED_AFTER.toMillis()) {
                throw new TargetBusyException(
                        "a " + other.group(1) + " is running in this target; if its process has ended, wait "
                                + IGNORED_AFTER.toMinutes() + " minutes or delete " + target + "/" + file);
            }
            target.delete(file);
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
            String old = name(writtenMillis);
            target.write(name(nowMillis), new byte[0]);
            writtenMillis = nowMillis;
            target.delete(old);
        }
    }

    private String name(long millis) {
        return FOLDER + purpose + "_" + millis + "_" + holder;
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
