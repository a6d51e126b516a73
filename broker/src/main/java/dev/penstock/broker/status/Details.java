package dev.penstock.broker.status;

import dev.penstock.broker.ports.DiskReport;

/**
 * The part of a node's status that version 0.1.0 lacks.
 *
 * @param wallMillis the time on its clock
 * @param caughtUp whether it has applied all that was committed before its start
 * @param keysReadable whether its master key opens the cluster's keys
 * @param raftCertificateExpirySeconds since 1970; 0 without a certificate
 */
public record Details(
        long wallMillis,
        boolean caughtUp,
        boolean keysReadable,
        DiskReport disk,
        DiskSpeed speed,
        HttpReport http,
        long raftCertificateExpirySeconds,
        MemberView membership) {}
