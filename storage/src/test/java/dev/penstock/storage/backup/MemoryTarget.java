package dev.penstock.storage.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** A target that can stop taking changes, as if the process had ended. */
public final class MemoryTarget implements BackupTarget {

    public final NavigableMap<String, byte[]> files = new TreeMap<>();
    public int changesLeft = Integer.MAX_VALUE;
    public boolean unreadable;

    public MemoryTarget copy() {
        MemoryTarget copy = new MemoryTarget();
        copy.files.putAll(files);
        return copy;
    }

    private void change() throws IOException {
        if (changesLeft-- <= 0) {
            throw new IOException("the target is gone");
        }
    }

    @Override
    public void write(String name, byte[] content) throws IOException {
        change();
        files.put(name, content);
    }

    @Override
    public Optional<byte[]> read(String name) {
        return Optional.ofNullable(files.get(name));
    }

    @Override
    public void upload(String name, FileChannel content) throws IOException {
        write(name, Channels.newInputStream(content.position(0)).readAllBytes());
    }

    @Override
    public boolean download(String name, OutputStream out) throws IOException {
        out.write(files.getOrDefault(name, new byte[0]));
        return has(name);
    }

    @Override
    public boolean has(String name) {
        return files.containsKey(name);
    }

    @Override
    public void probe() {}

    @Override
    public void rehearse(String name) {}

    @Override
    public Map<String, Long> list(String folder) throws IOException {
        if (unreadable) {
            throw new IOException("the target is gone");
        }
        Map<String, Long> sizes = new TreeMap<>();
        files.subMap(folder, folder + "~").forEach((name, content) -> sizes.put(name, (long) content.length));
        return sizes;
    }

    @Override
    public List<Listed> list(String prefix, String after, int limit) throws IOException {
        return list(prefix).entrySet().stream()
                .filter(file -> file.getKey().compareTo(after) > 0)
                .limit(limit)
                .map(file -> new Listed(file.getKey(), file.getValue(), false))
                .toList();
    }

    @Override
    public void delete(String name) throws IOException {
        change();
        files.remove(name);
    }

    @Override
    public String toString() {
        return "memory";
    }
}
