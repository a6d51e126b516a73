package dev.penstock.deploy;

import static dev.penstock.deploy.Release.CHART;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the chart on a real API server. No pod runs, because there is no kubelet. */
@Tag("deploy")
class HelmInstallIT {
    @TempDir
    Path directory;

    private final int port = FreePorts.row(10);
    private Shell shell;

    @BeforeEach
    void pointHelmAtOurServer() throws Exception {
        shell = new Shell(directory);
        shell.assumeInstalled("helm");
        shell.export("HOME", directory);
        shell.export("KUBECONFIG", directory.resolve("kubeconfig"));
        shell.export("PORT", port);
        shell.export("TOKEN", UUID.randomUUID());
        shell.run("""
                umask 077
                echo "$TOKEN,admin,1,system:masters" >tokens.csv
                cat >kubeconfig <<END
                clusters: [{name: test, cluster: {server: 'https://127.0.0.1:$PORT', insecure-skip-tls-verify: true}}]
                users: [{name: test, user: {token: $TOKEN}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                current-context: test
                END
                """);
    }

    @AfterEach
    void stop() {
        shell.close();
    }

    @Test
    void shouldBeInstalledAndUpgradedByARealApiServer() throws Exception {
        startApiServer();

        String installed = shell.run("helm install penstock" + CHART);
        String second =
                shell.run("helm install crm --set replicas=5,storage.className=fast,env.PENSTOCK_METRICS__PUBLIC=true"
                        + CHART + " -f \"$DEPLOY/src/test/resources/many-values.yaml\"");
        String upgraded = shell.run(
                "helm upgrade penstock --set 'image.tag=next,updateStrategy=OnDelete,extraArgs={--join}'" + CHART);

        assertThat(List.of(installed, second, upgraded))
                .allSatisfy(output ->
                        assertThat(output).contains("STATUS: deployed").doesNotContainIgnoringCase("warning"));
        shell.run("helm uninstall penstock crm");
    }

    /** The server warns of pods that do not meet the strictest of the Pod Security Standards. */
    private void startApiServer() throws Exception {
        shell.assumeInstalled("etcd", "kube-apiserver", "openssl", "curl");
        shell.export("ETCD", "http://127.0.0.1:" + (port + 1));
        shell.export("PEER", "http://127.0.0.1:" + (port + 2));
        Files.writeString(directory.resolve("admission.yaml"), """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AdmissionConfiguration
                plugins:
                  - name: PodSecurity
                    configuration:
                      apiVersion: pod-security.admission.config.k8s.io/v1
                      kind: PodSecurityConfiguration
                      defaults: {warn: restricted}
                """);
        shell.start("""
                exec etcd --listen-client-urls $ETCD --advertise-client-urls $ETCD --listen-peer-urls $PEER \
                    --initial-advertise-peer-urls $PEER --initial-cluster default=$PEER --unsafe-no-fsync
                """);
        Shell.Job server = shell.start("""
                openssl genrsa -out accounts.key 2048
                exec kube-apiserver --etcd-servers $ETCD --bind-address 127.0.0.1 --secure-port $PORT --cert-dir . \
                    --advertise-address 127.0.0.1 --endpoint-reconciler-type none --token-auth-file tokens.csv \
                    --service-account-issuer test --service-account-key-file accounts.key \
                    --service-account-signing-key-file accounts.key --service-cluster-ip-range 10.0.0.0/24 \
                    --admission-control-config-file admission.yaml
                """);
        server.awaitThat(() -> shell.succeeds(
                "curl -fsk --noproxy '*' -H \"Authorization: Bearer $TOKEN\" https://127.0.0.1:$PORT/readyz"));
    }
}
