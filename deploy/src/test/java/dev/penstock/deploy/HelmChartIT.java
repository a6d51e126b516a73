package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the chart renders for its values. */
@Tag("slow")
class HelmChartIT {
    private Shell shell;

    @BeforeEach
    void findHelm(@TempDir Path directory) throws Exception {
        shell = new Shell(directory);
        shell.assumeInstalled("helm");
    }

    @Test
    void shouldPassLintAndNameWrongValues() throws Exception {
        String template = Release.HELM + " template --kube-version 1.33.0";
        shell.run(Release.HELM + " lint --strict --set podMonitor.enabled=true" + Release.CHART);

        assertThat(shell.run(1, template + " \"$DEPLOY/helm\"")).contains("set image.repository");
        assertThat(shell.run(1, template + " --set replicaz=5" + Release.CHART)).contains("replicaz");
        assertThat(shell.run(1, template + " --set restore.backup=seventh" + Release.CHART))
                .contains("set restore.target");
    }

    @Test
    void shouldRunAsTheUserOfTheImage() throws Exception {
        JsonNode user = Release.of(shell, "").podTemplate().requiredAt("/spec/securityContext/runAsUser");

        assertThat(Path.of("Dockerfile")).content().contains("--uid " + user);
    }

    @Test
    void shouldProbeAndScrapeWithTheSchemeOfTheNodes() throws Exception {
        Release release = Release.of(shell, "{https: true, podMonitor: {enabled: true}}");

        JsonNode node = release.podTemplate().at("/spec/containers/0");
        assertThat(node.at("/livenessProbe/httpGet/path").asText()).isEqualTo("/health/live");
        assertThat(node.at("/readinessProbe/httpGet/path").asText()).isEqualTo("/health/ready");
        assertThat(node.findValuesAsText("scheme")).containsExactly("HTTPS", "HTTPS", "HTTPS");
        assertThat(release.object("PodMonitor", "shop").findValuesAsText("scheme"))
                .containsExactly("https");
    }

    @Test
    void shouldOfferConsumersTheShippedLoadBalancer() throws Exception {
        String offered = Release.of(shell, "{}")
                .object("ConfigMap", "shop-balancer")
                .requiredAt("/data/haproxy.cfg")
                .asText();

        String shipped = Files.readString(Path.of("haproxy.cfg"))
                .replace("bind :7800", "bind 127.0.0.1:7800")
                .replaceAll(" n(\\d):7800", " shop-$1.shop-nodes.default.svc.cluster.local:7800");
        assertThat(offered.lines())
                .containsExactlyInAnyOrderElementsOf(shipped.lines()
                        .filter(line -> !line.strip().startsWith("#"))
                        .toList());
    }

    @Test
    void shouldRestartNoPodIfTheirNumberChanges() throws Exception {
        assertThat(Release.of(shell, "replicas: 7").podTemplate())
                .isEqualTo(Release.of(shell, "replicas: 1").podTemplate());
    }

    @Test
    void shouldTakeTheUsualValues() throws Exception {
        Release release = withManyValues();

        JsonNode pod = release.podTemplate().get("spec");
        assertThat(pod.get("serviceAccountName").asText()).isEqualTo("shop");
        assertThat(pod.get("containers")).map(each -> each.get("name").asText()).containsExactly("penstock", "proxy");
        assertThat(pod.get("initContainers"))
                .map(each -> each.get("name").asText())
                .containsExactly("configuration", "fetch", "restore");
        assertThat(Containers.texts(pod.at("/initContainers/2/args")))
                .contains("s3://backups/shop", "--backup=seventh");
        assertThat(pod.get("securityContext").toString())
                .contains("1000660000", "runAsNonRoot")
                .doesNotContain("runAsGroup");
        assertThat(pod.findValuesAsText("readOnlyRootFilesystem")).containsOnly("false");
        assertThat(pod.get("affinity").findValuesAsText("topologyKey"))
                .containsExactly("rack", "kubernetes.io/hostname");
        assertThat(release.podTemplate().at("/metadata/labels/app").asText()).isEqualTo("shop");
        assertThat(release.object("Service", "shop").at("/spec/type").asText()).isEqualTo("LoadBalancer");
    }

    @Test
    void shouldWriteLargeNumbersAsTextWithAllDigits() throws Exception {
        assertThat(withManyValues().toString())
                .doesNotContainPattern("\\d[eE]\\+?\\d|:[12]000000\\b")
                .contains(
                        "penstock:20261228",
                        "\"123456789012\"",
                        "\"50000000000\"",
                        "\"build\":\"1000000\"",
                        "\"value\":\"1000000\"",
                        "\"value\":\"2000000\"");
    }

    @Test
    void shouldUseAnAccountThatExists() throws Exception {
        Release release = Release.of(shell, "serviceAccount: {name: ours}");

        assertThat(release.podTemplate().at("/spec/serviceAccountName").asText())
                .isEqualTo("ours");
        assertThat(release.object("ServiceAccount", "ours")).isEmpty();
    }

    @Test
    void shouldLeaveTheNameOfTheReleaseToAParentChart() throws Exception {
        shell.run("""
                mkdir -p parent/charts; cp -R "$DEPLOY/helm" parent/charts/penstock
                echo "{apiVersion: v2, name: parent, version: 1.0.0, dependencies: [
                    {name: penstock, version: $VERSION, condition: penstock.enabled},
                    {name: penstock, version: $VERSION, alias: crm}]}" >parent/Chart.yaml
                """);

        Release release = Release.of(shell, "./parent", """
                global: {region: eu}
                penstock: {enabled: true, image: {repository: penstock}}
                crm: {image: {repository: penstock}}
                """);

        assertThat(release.objects())
                .map(each -> each.at("/metadata/name").asText())
                .allMatch(name -> name.matches("shop-(penstock|crm).*"));
        for (String name : List.of("shop-penstock", "shop-crm")) {
            assertThat(release.object("StatefulSet", name).findValuesAsText("app"))
                    .containsOnly(name);
        }
    }

    /** This is what {@code helm upgrade --reuse-values} renders. */
    @Test
    void shouldHaveItsDefaultsWithTheValuesOfTheReleasedChart() throws Exception {
        shell.run(
                "cp -R \"$DEPLOY/helm\" reused; cp \"$DEPLOY/src/test/resources/released-values.yaml\" reused/values.yaml");

        assertThat(Release.of(shell, "./reused", "image: {repository: registry.example/penstock}"))
                .isEqualTo(Release.of(shell, "{}"));
    }

    private Release withManyValues() throws Exception {
        return Release.of(shell, Files.readString(Path.of("src/test/resources/many-values.yaml")));
    }
}
