package dev.penstock.broker.cli.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.config.ConfigLoader;
import dev.penstock.base.config.NodeConfig;
import dev.penstock.base.config.PeerSettings;
import dev.penstock.base.tls.PemFiles;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.OnFakeApi;
import dev.penstock.broker.cli.common.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemberCommandsTest extends OnFakeApi {

    private static final String MEMBERS = """
            {"state":"done","leader":"n1","members":[\
            {"id":"n1","peer_id":"n1-1","http":"a.example:7800","raft":"a.example:7900"},\
            {"id":"n2","peer_id":"n2-2","http":"b.example:7800","raft":"b.example:7900"}]}""";

    @BeforeEach
    void listMembers() {
        api.responses("GET /v1/cluster/nodes", MEMBERS);
    }

    @Test
    void shouldAddAndReplaceAtTheUsualPort() {
        api.responses("POST /v1/cluster/nodes", MEMBERS).responses("POST /v1/cluster/nodes/n3/replace", MEMBERS);

        CliRun added = run("cluster", "add-node", "n2", "--address", "b.example");
        CliRun replaced = run("cluster", "replace-node", "n3", "--with", "n2", "--address", "b.example", "--json");

        assertThat(added.out()).isEqualTo("added n2; members: n1, n2\n");
        assertThat(added.err()).contains("2 members tolerate no more failures than 1", "cluster peers");
        assertThat(replaced.out()).isEqualTo(MEMBERS + "\n");
        assertThat(api.asked())
                .contains("POST /v1/cluster/nodes/n3/replace {\"id\":\"n2\",\"http\":\"b.example:7800\"}");
    }

    @Test
    void shouldPassOnARefusal() {
        api.responses(
                        "DELETE /v1/cluster/nodes/n2",
                        "409{\"code\":\"MEMBER_CHANGE_REFUSED\",\"detail\":\"no majority\"}")
                .responses("DELETE /v1/cluster/nodes/n9", "404{\"code\":\"UNKNOWN_NODE\",\"detail\":\"no n9\"}");

        assertThat(run("cluster", "remove-node", "n2"))
                .isEqualTo(new CliRun(ExitCode.CONFLICT, "", "penstock: no majority [MEMBER_CHANGE_REFUSED]\n"));
        assertThat(run("cluster", "remove-node", "n9").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
    }

    @Test
    void shouldAskNothingForSeveralNodesOrABadAddress() {
        assertThat(run("cluster", "remove-node", "n1", "n2").err()).contains("remove one at a time");
        assertThat(run("cluster", "add-node", "n3", "--address", "http://c").exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(api.asked()).isEmpty();
    }

    @Test
    void shouldShowLagAndDiskOfEachMember() {
        api.responses("GET /v1/cluster", """
                {"leader":"n1","may_fail":0,"sources":[],"nodes":[
                 {"id":"n1","http":"a","role":"leader","in_step":true,"lag_entries":3,
                  "disk":{"free_bytes":1073741824,"total_bytes":21474836480,"full":true}},
                 {"id":"n2","http":"b","role":"down","in_step":false}]}""");

        assertThat(run("cluster").out()).endsWith("""
                NODE  IN STEP  LAG (ENTRIES)  DISK
                n1    yes                  3  1.0 GiB free of 20.0 GiB, full
                n2    no                   -  -
                """);
    }

    @Test
    void shouldPrintPeers() {
        assertThat(run("cluster", "peers").out()).isEqualTo("""
                peers:
                  - { id: n1, http: 'a.example:7800', raft: 'a.example:7900' }
                  - { id: n2, http: 'b.example:7800', raft: 'b.example:7900' }
                """);
    }

    /** Writes the files of a cluster, which the fake API then claims to be, and returns those of its first node. */
    private Path init() throws Exception {
        CliRun.of(home, "init", "--nodes", "a.example", "--dir", dir(), "--database-url", "postgresql://u:pw@db/shop");
        Path first = home.resolve("a.example/penstock.yaml");
        String id = ConfigLoader.load(first, Map.of()).config().cluster().id();
        api.responses("GET /v1/cluster", "{\"cluster_id\":\"" + id + "\",\"nodes\":[],\"sources\":[]}");
        return first;
    }

    private String dir() {
        return home.toString();
    }

    @Test
    void shouldPrepareANodeWithTheSettingsOfAMember() throws Exception {
        // given
        Path first = init();
        Files.writeString(first, Files.readString(first) + "sqs: { account: 000000000017 }\nlimits: { groups: 77 }\n");
        NodeConfig member = ConfigLoader.load(first, Map.of()).config();

        // when
        CliRun run =
                run("cluster", "prepare-node", "n3", "--address", "c.example:7000", "--replaces", "n1", "--dir", dir());

        // then
        assertThat(run.err()).contains("penstock cluster replace-node n1 --with n3 --address c.example:7000");
        Path own = home.resolve("c.example");
        ConfigLoader.Loaded loaded = ConfigLoader.load(own.resolve("penstock.yaml"), Map.of());
        NodeConfig node = loaded.config();
        assertThat(loaded.warnings()).isEmpty();
        assertThat(node.node().join()).isTrue();
        assertThat(node.peers()).extracting(PeerSettings::id).containsExactly("n2", "n3");
        assertThat(node.raft().bind()).hasToString("0.0.0.0:7100");
        assertThat(node)
                .extracting(NodeConfig::cluster, NodeConfig::keys, NodeConfig::sqs, NodeConfig::limits)
                .containsExactly(member.cluster(), member.keys(), member.sqs(), member.limits());
        assertThat(own.resolve("source.password")).hasContent("pw");
        assertThat(PemFiles.certificates(own.resolve("http.crt")).getFirst().getSubjectAlternativeNames())
                .contains(List.of(2, "c.example"));
        PemFiles.certificates(own.resolve("raft.crt"))
                .get(0)
                .verify(PemFiles.certificates(home.resolve("raft-ca.crt"))
                        .get(0)
                        .getPublicKey());
    }

    @Test
    void shouldPrepareNoNodeThatCouldNotBeAdded() throws Exception {
        init();

        assertThat(prepare("n2", "c.example")).contains("the member n2 has this id");
        assertThat(prepare("n3", "b.example")).contains("the member n2 has this address");
        assertThat(prepare("n3", "localhost")).contains("could not reach each other");
        assertThat(prepare("../n3", "c.example")).contains("expected ids of nodes");
        Files.delete(home.resolve("raft-ca.key"));
        assertThat(prepare("n3", "c.example")).contains("copy the cluster's raft-ca.crt and raft-ca.key");
        api.responses("GET /v1/cluster", "{\"cluster_id\":\"other\",\"nodes\":[],\"sources\":[]}");
        assertThat(prepare("n3", "c.example")).contains("is not for the cluster other");
        assertThat(home.resolve("c.example")).doesNotExist();
    }

    private String prepare(String id, String address) {
        return run("cluster", "prepare-node", id, "--address", address, "--dir", dir())
                .err();
    }
}
