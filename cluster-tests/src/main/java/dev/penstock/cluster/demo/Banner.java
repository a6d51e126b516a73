package dev.penstock.cluster.demo;

import dev.penstock.local.Screen;
import dev.penstock.local.process.ClusterPlan;
import dev.penstock.local.process.NodeSpec;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** What a started demo says: where everything is, and what to do next. */
final class Banner {
    private Banner() {}

    static String text(Demo demo, DemoOptions options, double seconds) throws InterruptedException {
        List<NodeSpec> specs = demo.parts().cluster().specs();
        ClusterPlan.Key key = demo.parts().state().key();
        URI url = demo.parts().clientUrl();
        String nodes = specs.stream()
                .map(spec -> spec.id() + " " + spec.http() + " (pid "
                        + demo.parts().cluster().process(spec.id()).pid() + ")")
                .collect(Collectors.joining(", "));
        String kept = options.dataDir().isPresent() ? "kept" : "removed on exit; keep it with --data-dir";
        StringBuilder text = new StringBuilder();
        text.append(String.format(
                Locale.ROOT, "%npenstock demo%64s%n", String.format(Locale.ROOT, "ready in %.1f s", seconds)));
        Screen.entry(text, "Console", demo.consoleUrl(demo.parts().cluster(), key));
        Screen.entry(text, "Nodes", nodes);
        Screen.entry(text, "Clients", url + " (a load balancer in front of the nodes)");
        Screen.entry(text, "Variables", "export PENSTOCK_URL=" + url + " PENSTOCK_TOKEN=" + key.token());
        if (options.load()) {
            Screen.entry(text, "Group", VisitorGroup.NAME + " has the changes of public.orders for your own consumer");
        }
        Screen.entry(
                text,
                "SQS API",
                "export AWS_ENDPOINT_URL_SQS=" + url + " AWS_REGION=us-east-1 AWS_DEFAULT_REGION=us-east-1"
                        + " AWS_ACCESS_KEY_ID=" + key.id() + " AWS_SECRET_ACCESS_KEY=" + key.secret());
        Screen.entry(
                text,
                "Events",
                "curl -H 'Authorization: Bearer " + key.token() + "' '" + url
                        + "/v1/streams/main/events?at=earliest&limit=10'");
        Screen.entry(text, "Postgres", "psql " + demo.parts().postgres().url());
        Screen.entry(text, "Data", demo.directory() + " (" + kept + ")");
        options.infoFile().ifPresent(file -> Screen.entry(text, "Info", file.toString()));
        // The end of the leader shows the most.
        String leader = demo.leader().orElse(specs.get(0).id());
        long pid = demo.parts().cluster().process(leader).pid();
        text.append("Try:  %1$s status · %1$s tail main · %1$s groups ls · kill -9 ".formatted(Screen.command()))
                .append(pid);
        text.append(" (the leader) · Ctrl-C to end");
        return text.toString();
    }
}
