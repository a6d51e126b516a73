package dev.penstock.broker.cli.setup;

import dev.penstock.broker.base.tls.CertificateAuthority;
import dev.penstock.broker.base.tls.CertificateAuthority.Issued;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/** Names and content of the certificate files for the Raft port. */
public record CertificateFiles(CertificateAuthority authority, Instant now) {

    static final String CERTIFICATE = "raft.crt";
    static final String KEY = "raft.key";
    public static final String AUTHORITY = "raft-ca.crt";
    public static final String AUTHORITY_KEY = "raft-ca.key";

    /** Files of one node, with a new private key. */
    public Map<String, String> ofNode(String directory, String nodeId) {
        Issued issued = authority.issue(nodeId, now);
        Map<String, String> files = new LinkedHashMap<>();
        files.put(directory + "/" + CERTIFICATE, issued.certificate());
        files.put(directory + "/" + KEY, issued.key());
        files.put(directory + "/" + AUTHORITY, authority.certificatePem());
        return files;
    }

    /** Files of the authority, which issues certificates. Nodes do not need its private key. */
    Map<String, String> ofAuthority() {
        Map<String, String> files = new LinkedHashMap<>();
        files.put(AUTHORITY, authority.certificatePem());
        files.put(AUTHORITY_KEY, authority.keyPem());
        return files;
    }
}
