package dev.penstock.base.status;

import dev.penstock.base.ports.DiskReport;
import dev.penstock.base.tls.CertificateEnd;
import dev.penstock.storage.model.Failure;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a node reports about its machine, its ports and its members.
 *
 * @param wallMillis the time on its clock
 * @param caughtUp whether it has applied all that was committed before its start
 * @param keysReadable whether its master key opens the cluster's keys
 * @param obstacles why it could not work for a source, a webhook or a sink as the leader; the sources come first
 */
public record Details(
        long wallMillis,
        boolean caughtUp,
        boolean keysReadable,
        DiskReport disk,
        DiskSpeed speed,
        HttpReport http,
        CertificateEnd raftCertificate,
        MemberView membership,
        Map<Worker, Failure> obstacles) {

    public Details {
        Map<Worker, Failure> sorted =
                new TreeMap<>(Comparator.comparing(Worker::kind).thenComparing(Worker::name));
        sorted.putAll(obstacles);
        obstacles = Collections.unmodifiableMap(sorted);
    }
}
