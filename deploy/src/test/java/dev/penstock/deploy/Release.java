package dev.penstock.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.util.List;

/** The objects that Helm renders for the release {@code shop}. */
record Release(List<JsonNode> objects) {
    static final String HELM = "HOME=$PWD KUBECONFIG=$PWD/no-cluster helm";
    static final String CHART = " \"$DEPLOY/helm\" --set image.repository=registry.example/penstock";

    /** @param values in YAML, as in a file, whose numbers Helm reads in another way than those of {@code --set} */
    static Release of(Shell shell, String values) throws Exception {
        return of(shell, CHART, values);
    }

    static Release of(Shell shell, String chart, String values) throws Exception {
        shell.assumeInstalled("helm");
        shell.run("printf %s " + Shell.quoted(values) + " | " + HELM + " template shop --kube-version 1.33.0 -f - "
                + chart + " >rendered.yaml");
        return new Release(new YAMLMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(shell.run("cat rendered.yaml"))
                .readAll());
    }

    /** Returns a missing node if there is no such object. */
    JsonNode object(String kind, String name) {
        return objects.stream()
                .filter(object -> object.path("kind").asText().equals(kind)
                        && object.at("/metadata/name").asText().equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    JsonNode podTemplate() {
        return object("StatefulSet", "shop").requiredAt("/spec/template");
    }
}
