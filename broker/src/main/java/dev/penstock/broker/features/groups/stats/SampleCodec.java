package dev.penstock.broker.features.groups.stats;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The form in which samples go from the leader to the other nodes, from feature level 5 on. Stateless. */
public final class SampleCodec {

    private interface Writer<T> {
        void write(T value) throws IOException;
    }

    private interface Reader<T> {
        T read() throws IOException;
    }

    private SampleCodec() {}

    public static byte[] encode(List<Sample> samples) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(samples.size());
            for (Sample sample : samples) {
                write(out, sample);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    public static List<Sample> decode(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            List<Sample> samples = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                samples.add(sample(in));
            }
            return samples;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(DataOutput out, Sample sample) throws IOException {
        out.writeLong(sample.seconds());
        out.writeUTF(sample.leader().node());
        out.writeLong(sample.leader().term());
        out.writeLong(sample.leader().sinceWallMillis());
        out.writeInt(sample.groupCount());
        write(out, sample.all());
        write(out, sample.groups(), out::writeUTF, figures -> write(out, figures));
        out.writeBoolean(sample.hasAllGroups());
        write(out, sample.sources(), out::writeUTF, source -> {
            out.writeFloat(source.eventsPerSecond());
            out.writeLong(source.lagBytes());
            out.writeLong(source.retainedWalBytes());
        });
        write(
                out,
                sample.tables(),
                table -> {
                    out.writeUTF(table.stream());
                    out.writeUTF(table.table());
                },
                out::writeFloat);
    }

    /** Names are interned, because each sample repeats them. */
    private static Sample sample(DataInput in) throws IOException {
        Reader<String> name = () -> in.readUTF().intern();
        return new Sample(
                in.readLong(),
                new Sample.Leader(name.read(), in.readLong(), in.readLong()),
                in.readInt(),
                figures(in),
                map(in, name, () -> figures(in)),
                in.readBoolean(),
                map(in, name, () -> new Sample.Source(in.readFloat(), in.readLong(), in.readLong())),
                map(in, () -> new TableEvents.Table(name.read(), name.read()), in::readFloat));
    }

    private static void write(DataOutput out, Sample.Figures figures) throws IOException {
        out.writeFloat(figures.delivered());
        out.writeFloat(figures.acknowledged());
        out.writeFloat(figures.redelivered());
        out.writeFloat(figures.dead());
        out.writeLong(figures.backlog());
        out.writeLong(figures.inFlight());
        out.writeFloat(figures.oldestUnsettledSeconds());
        out.writeFloat(figures.latencyP50Seconds());
        out.writeFloat(figures.latencyP99Seconds());
    }

    private static Sample.Figures figures(DataInput in) throws IOException {
        return new Sample.Figures(
                in.readFloat(),
                in.readFloat(),
                in.readFloat(),
                in.readFloat(),
                in.readLong(),
                in.readLong(),
                in.readFloat(),
                in.readFloat(),
                in.readFloat());
    }

    private static <K, V> void write(DataOutput out, Map<K, V> map, Writer<K> key, Writer<V> value) throws IOException {
        out.writeInt(map.size());
        for (Map.Entry<K, V> entry : map.entrySet()) {
            key.write(entry.getKey());
            value.write(entry.getValue());
        }
    }

    private static <K, V> Map<K, V> map(DataInput in, Reader<K> key, Reader<V> value) throws IOException {
        Map<K, V> map = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            map.put(key.read(), value.read());
        }
        return map;
    }
}
