package dev.penstock.broker.engine.sinks.archive;

import dev.penstock.storage.backup.BackupTarget;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lets a test act before each request to a target. */
record WatchedTarget(BackupTarget target, Watcher watcher) implements BackupTarget {

    interface Watcher {
        /** Returns false if a write is to succeed without an effect. */
        boolean before(String request) throws IOException;
    }

    @Override
    public void write(String name, byte[] content) throws IOException {
        if (watcher.before("write " + name)) {
            target.write(name, content);
        }
    }

    @Override
    public void upload(String name, FileChannel content) throws IOException {
        if (watcher.before("write " + name)) {
            target.upload(name, content);
        }
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        watcher.before("read " + name);
        return target.read(name);
    }

    @Override
    public boolean download(String name, OutputStream out) throws IOException {
        watcher.before("read " + name);
        return target.download(name, out);
    }

    @Override
    public boolean has(String name) throws IOException {
        watcher.before("has " + name);
        return target.has(name);
    }

    @Override
    public Map<String, Long> list(String folder) throws IOException {
        watcher.before("list " + folder);
        return target.list(folder);
    }

    @Override
    public List<Listed> list(String prefix, String after, int limit) throws IOException {
        watcher.before("list " + prefix);
        return target.list(prefix, after, limit);
    }

    @Override
    public BackupTarget beside(String existingFile) {
        return new WatchedTarget(target.beside(existingFile), watcher);
    }

    @Override
    public void probe() throws IOException {
        target.probe();
    }

    @Override
    public void rehearse(String name) throws IOException {
        target.rehearse(name);
    }

    @Override
    public void delete(String name) {
        throw new AssertionError("an archive deletes nothing, but deleted " + name);
    }

    @Override
    public String toString() {
        return target.toString();
    }
}
