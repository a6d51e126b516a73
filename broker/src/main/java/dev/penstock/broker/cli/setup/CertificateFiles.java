package dev.penstock.broker.cli.setup;

import dev.penstock.base.config.Address;
import dev.penstock.base.tls.CertificateAuthority;
import dev.penstock.base.tls.CertificateAuthority.Issued;
import java.net.URI;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Names and content of the certificate files of a cluster. */
public record CertificateFiles(CertificateAuthority authority, Instant now) {

    static final String CERTIFICATE = "raft.crt";
    static final String KEY = "raft.key";
    static final String HTTP_CERTIFICATE = "http.crt";
    static final String HTTP_KEY = "http.key";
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

    /** Files for the HTTP port of one node, which clients also reach by a forwarded port of their own machine. */
    public Map<String, String> forClients(String directory, Optional<URI> clientUrl, Address node) {
        return forClients(
                directory,
                Stream.concat(clientUrl.map(URI::getHost).stream(), Stream.of(node.host(), "localhost"))
                        .toList());
    }

    /** Files for the HTTP port of one node, which clients reach under these host names or addresses. */
    Map<String, String> forClients(String directory, List<String> hosts) {
        Issued issued = authority.issueForHttp(hosts, now);
        return new TreeMap<>(Map.of(
                directory + "/" + HTTP_CERTIFICATE, issued.certificate(), directory + "/" + HTTP_KEY, issued.key()));
    }

    /** Files of the authority, which issues certificates. Nodes do not need its private key. */
    Map<String, String> ofAuthority() {
        Map<String, String> files = new LinkedHashMap<>();
        files.put(AUTHORITY, authority.certificatePem());
        files.put(AUTHORITY_KEY, authority.keyPem());
        return files;
    }
}
