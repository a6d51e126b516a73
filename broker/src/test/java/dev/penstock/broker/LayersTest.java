package dev.penstock.broker;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.penstock.storage.model.EventBatch;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Layers between packages, and the packages that may use each third-party library (docs/internals/architecture.md). */
class LayersTest {

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("dev.penstock");

    /** Each class with its nested classes is a slice. */
    private static final SliceAssignment SERVICE_CLASSES = new SliceAssignment() {

        private static final Set<String> PACKAGES =
                Set.of("ports", "events", "deliver", "inspect", "groups", "send", "sinks", "webhooks");

        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return PACKAGES.contains(type.getPackageName().replace("dev.penstock.broker.", ""))
                    ? SliceIdentifier.of(type.getName().replaceFirst("\\$.*", ""))
                    : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "classes of the services";
        }
    };

    @Test
    void shouldHaveNoCyclesBetweenPackages() {
        slices().matching("dev.penstock.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void shouldHaveNoCyclesBetweenClassesOfTheServices() {
        slices().assignedFrom(SERVICE_CLASSES).should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void shouldKeepTheReplicatorAndTheSinksAwayFromEverythingButTheModel() {
        noClasses()
                .that()
                .resideInAnyPackage("dev.penstock.replicator..", "dev.penstock.sinks..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "dev.penstock.broker..",
                        "dev.penstock.client..",
                        "dev.penstock.storage.codec..",
                        "dev.penstock.storage.kv..",
                        "dev.penstock.storage.table..",
                        "dev.penstock.storage.machine..")
                .check(CLASSES);
    }

    @Test
    void shouldKeepTheDecisionsBelowTheShell() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "dev.penstock.broker.plan..",
                        "dev.penstock.broker.resources..",
                        "dev.penstock.broker.settings..",
                        "dev.penstock.broker.transform..",
                        "dev.penstock.broker.alerts..",
                        "dev.penstock.broker.status..",
                        "dev.penstock.broker.ports..",
                        "dev.penstock.broker.events..",
                        "dev.penstock.broker.deliver..",
                        "dev.penstock.broker.inspect..",
                        "dev.penstock.broker.groups..",
                        "dev.penstock.broker.send..",
                        "dev.penstock.broker.sinks..",
                        "dev.penstock.broker.webhooks..")
                .and()
                // A sink reads a connection string with the pure parser that the sources have in config.
                .doNotHaveSimpleName("PostgresUrl")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "dev.penstock.broker.http..",
                        "dev.penstock.broker.raft..",
                        "dev.penstock.broker.leader..",
                        "dev.penstock.broker.boot..",
                        "dev.penstock.broker.cluster..",
                        "dev.penstock.broker.cli..",
                        "dev.penstock.broker.config..",
                        "dev.penstock.broker.metrics..",
                        "dev.penstock.replicator..",
                        "dev.penstock.storage.kv..",
                        "dev.penstock.storage.table..")
                .check(CLASSES);
    }

    @Test
    void shouldKeepTheRunnerOfSinksAwayFromWebhooksAndTheNetwork() {
        noClasses()
                .that()
                .resideInAPackage("dev.penstock.broker.sinks")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("dev.penstock.broker.webhooks..", "java.net..")
                .check(CLASSES);
    }

    /** Filters and order keys read values too, but only to decide about an event. */
    @Test
    void shouldLetValuesOfEventsLeaveTheLogOnlyThroughTheRenderer() {
        noClasses()
                .that()
                .resideInAPackage("dev.penstock.broker..")
                .and()
                .haveNameNotMatching(".*\\.(plan\\..*|inspect\\.Mismatch|events\\.EventRenderer)")
                .should()
                .callMethod(EventBatch.class, "bodies")
                .check(CLASSES);
    }

    @Test
    void shouldKeepNeighboursOnAFloorApart() {
        String[] neighbours = {"http", "leader", "raft", "metrics"};
        for (String one : neighbours) {
            for (String other : neighbours) {
                if (!one.equals(other)) {
                    noClasses()
                            .that()
                            .resideInAPackage("dev.penstock.broker." + one + "..")
                            .should()
                            .dependOnClassesThat()
                            .resideInAPackage("dev.penstock.broker." + other + "..")
                            .allowEmptyShould(true)
                            .check(CLASSES);
                }
            }
        }
    }

    @Test
    void shouldKeepEachLibraryInItsOwnPackage() {
        confine("org.rocksdb..", "dev.penstock.storage.kv.rocks..");
        confine("org.apache.ratis..", "dev.penstock.broker.raft..", "org.apache.ratis..");
        confine("io.netty..", "dev.penstock.broker.http..");
        confine(
                "com.fasterxml.jackson..",
                "dev.penstock.broker.plan.filter..",
                "dev.penstock.broker.resources..",
                "dev.penstock.broker.settings..",
                "dev.penstock.broker.sinks.*",
                "dev.penstock.broker.transform..",
                "dev.penstock.broker.webhooks..",
                "dev.penstock.broker.http..",
                "dev.penstock.broker.config..",
                "dev.penstock.broker.cli..",
                "dev.penstock.sinks..",
                "dev.penstock.client..");
        confine("org.postgresql..", "dev.penstock.replicator.postgres..", "dev.penstock.sinks.postgres..");
        confine("org.apache.kafka..", "dev.penstock.sinks.kafka..");
        confine("io.micrometer..", "dev.penstock.broker.metrics..");
        confine("org.commonmark..", "dev.penstock.broker.http.console..");
        confine("software.amazon..", "dev.penstock.broker.http.aws..");
        confine("picocli..", "dev.penstock.broker.cli..");
        confine("org.bouncycastle..", "dev.penstock.broker.tls..");
        confine("net.jpountz..", "dev.penstock.storage.codec..");
        confine("com.github.luben..", "dev.penstock.storage.codec..");
    }

    private static void confine(String library, String... homes) {
        classes()
                .that()
                .resideOutsideOfPackages(homes)
                .should()
                .onlyDependOnClassesThat()
                .resideOutsideOfPackage(library)
                .check(CLASSES);
    }
}
