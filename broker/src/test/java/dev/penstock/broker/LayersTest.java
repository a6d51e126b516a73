package dev.penstock.broker;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamState;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the modules leave open: the layers within them, and the packages that may use each library (docs/internals/architecture.md). */
@Tag("slow")
class LayersTest {

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("-tests.jar") && !location.contains("testkit"))
            .importPackages("dev.penstock");

    private static final String BASE = "dev.penstock.base.";
    private static final String REPLICATOR = "dev.penstock.replicator..";
    private static final String RAFT = "dev.penstock.raft..";
    private static final String TYPES = "dev.penstock.sinks.types.";
    private static final String BROKER = "dev.penstock.broker.";

    /** Each part may use only those before it. */
    private static final List<String> PARTS = List.of("engine", "http", "features", "protocols", "node", "cli");

    /** Each feature may use only those before it. */
    private static final List<String> FEATURES = List.of(
            "keys",
            "sources",
            "streams",
            "tables",
            "documents",
            "history",
            "deadletters",
            "groups",
            "destinations",
            "verification",
            "archives",
            "replay",
            "backups",
            "members",
            "defaults",
            "health",
            "resources",
            "console");

    /** Each class with its nested classes is a slice. */
    private static final SliceAssignment SERVICE_CLASSES = new SliceAssignment() {

        private static final Set<String> PACKAGES = Set.of(
                BASE + "ports",
                "engine.events",
                "engine.delivery",
                "engine.sinks",
                "features.groups",
                "features.groups.inspect",
                "features.deadletters",
                TYPES + "webhook",
                "protocols.sqs.send");

        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return PACKAGES.contains(type.getPackageName().replace(BROKER, ""))
                    ? SliceIdentifier.of(type.getName().replaceFirst("\\$.*", ""))
                    : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "classes of the services";
        }
    };

    @Test
    void shouldLetEachPartUseOnlyThoseBeforeIt() {
        inOrder(BROKER, PARTS);
    }

    @Test
    void shouldLetEachFeatureUseOnlyThoseBeforeIt() {
        inOrder(BROKER + "features.", FEATURES);
    }

    /** Everything else reaches the log through the ports of base, which the simulators implement too. */
    @Test
    void shouldShowRaftOnlyToTheMembersAndTheWiring() {
        confine(RAFT, RAFT, BROKER + "features.members..", BROKER + "node..", BROKER + "cli..");
    }

    @Test
    void shouldKeepTheDecisionsAwayFromTheNetworkAndTheStore() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        BASE + "alerts",
                        BASE + "kinds",
                        BASE + "ports",
                        BASE + "status",
                        "dev.penstock.expressions..",
                        TYPES + "settings",
                        BROKER + "engine..",
                        BROKER + "features.groups",
                        BROKER + "features.groups.inspect")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        BROKER + "http..",
                        BASE + "config",
                        BASE + "httpclient",
                        REPLICATOR,
                        "dev.penstock.storage.kv..",
                        "dev.penstock.storage.table..")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAPackage(BROKER + "engine.sinks")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("java.net..")
                .check(CLASSES);
    }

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
                .resideInAnyPackage(REPLICATOR, "dev.penstock.sinks")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "dev.penstock.storage.codec..",
                        "dev.penstock.storage.kv..",
                        "dev.penstock.storage.table..",
                        "dev.penstock.storage.machine..")
                .check(CLASSES);
    }

    @Test
    void shouldShowTheReplicatorOnlyTheSettingsAndThePacingOfBase() {
        noClasses()
                .that()
                .resideInAPackage(REPLICATOR)
                .should()
                .dependOnClassesThat(
                        resideInAPackage(BASE + ".").and(resideOutsideOfPackages(BASE + "settings", BASE + "pacing")))
                .check(CLASSES);
    }

    /** Filters and order keys read values too, but only to decide about an event. */
    @Test
    void shouldLetValuesOfEventsLeaveTheLogOnlyThroughTheRenderer() {
        noClasses()
                .that()
                .resideInAnyPackage(BASE + ".", RAFT, TYPES + ".", BROKER + ".")
                .and()
                .haveNameNotMatching(".*\\.(planning\\..*|inspect\\.Mismatch|events\\.EventRenderer)")
                .should()
                .callMethod(EventBatch.class, "bodies")
                .check(CLASSES);
    }

    /** The machine keeps its own predicates. All other code asks a kind, so that a new kind cannot be forgotten. */
    @Test
    void shouldAskTheKindOfAConsumerOrStreamAndNotTheMarksOfTheMachine() {
        Set<String> marks = Set.of(
                GroupConfig.class.getName() + ".isSink()",
                MachineView.class.getName() + ".isPushed(" + GroupState.class.getName() + ")",
                StreamState.class.getName() + ".isFilled()",
                StreamState.class.getName() + ".isInternal()",
                StreamState.class.getName() + ".isFilledName(java.lang.String)");

        assertThat(CLASSES.stream()
                        .flatMap(type -> type.getMethods().stream())
                        .filter(method -> marks.contains(method.getFullName())))
                .hasSameSizeAs(marks)
                .flatMap(JavaMethod::getAccessesToSelf)
                .allSatisfy(access -> assertThat(access.getOriginOwner().getPackageName())
                        .as(access.getDescription())
                        .startsWith("dev.penstock.storage."));
    }

    @Test
    void shouldKeepEachLibraryInItsOwnPackage() {
        confine("org.rocksdb..", "dev.penstock.storage.kv.rocks..");
        confine("io.netty..", BASE + "net", BASE + "httpclient", BROKER + "http..", BROKER + "protocols.pulse");
        noClasses()
                .that()
                .resideInAnyPackage(
                        REPLICATOR,
                        RAFT,
                        BROKER + "engine.delivery",
                        BROKER + "engine.planning",
                        BROKER + "engine.events")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.fasterxml.jackson..")
                .check(CLASSES);
        confine("org.postgresql..", "dev.penstock.replicator.postgres..", TYPES + "postgres..");
        confine("org.apache.kafka..", TYPES + "kafka..");
        confine("io.micrometer..", "dev.penstock.broker.node.metrics..");
        confine("org.commonmark..", "dev.penstock.broker.features.console..");
        confine("redis.clients..", TYPES + "redis");
        confine("com.rabbitmq..", TYPES + "rabbitmq");
        confine("io.nats..", TYPES + "nats");
        confine("software.amazon..", BASE + "aws", TYPES + "aws", TYPES + "sns", TYPES + "sqs");
        confine("picocli..", BROKER + "cli..", "dev.penstock.local");
        confine("dev.penstock.local..", "dev.penstock.local..", BROKER + "cli.dev");
        confine("org.bouncycastle..", BASE + "tls", "dev.penstock.local.postgres");
        confine("net.jpountz..", "dev.penstock.storage.codec..");
        confine("com.github.luben..", "dev.penstock.storage.codec..");
    }

    private static void inOrder(String parent, List<String> children) {
        String[] packages =
                children.stream().map(child -> parent + child + "..").toArray(String[]::new);
        classes()
                .that()
                .resideInAPackage(parent + "*..")
                .should()
                .resideInAnyPackage(packages)
                .check(CLASSES);
        for (int i = 1; i < packages.length; i++) {
            noClasses()
                    .that()
                    .resideInAnyPackage(Arrays.copyOf(packages, i))
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage(packages[i])
                    .check(CLASSES);
        }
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
