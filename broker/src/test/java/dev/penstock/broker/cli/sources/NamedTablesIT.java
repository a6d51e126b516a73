package dev.penstock.broker.cli.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.Resources;
import dev.penstock.client.Sources;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.Schema;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which tables a source names after it was changed, added again or rebuilt from its export. */
@Tag("slow")
@OnSharedCluster
class NamedTablesIT extends WithOwnSource {

    private static final String TABLES =
            "create table a(id int primary key); create table b(id int primary key, hash text);";
    private static final String INSERTS = "insert into a select count(*) from a; insert into b select count(*) from b";

    NamedTablesIT(TestCluster cluster) {
        super(cluster);
    }

    @Test
    void shouldKeepAnAddedTableThroughARemovalUntilItIsForgotten() throws Exception {
        database("again", TABLES + "create publication again for table a");
        add("public.a");
        sources().databases().addTables(name, List.of("public.b"), null);
        sources().remove(name, false);
        add("public.a");
        sql(INSERTS);
        assertThat(stored()).containsExactly("a insert {id:0}", "b insert {id:0,hash:null}");

        cluster.client().createGroup(GroupSpec.named("of-b").on(name).ofTables(List.of("public.b")));
        assertThatThrownBy(() -> sources().forget(name, "public.b")).hasMessageContaining("is read by of-b");
        cluster.client().deleteGroup("of-b");
        sources().forget(name, "public.b");
        sql(INSERTS);

        assertThat(stored()).hasSize(3).last().isEqualTo("a insert {id:1}");
        assertThat(cluster.client().json("/v1/alerts")).doesNotContain("tables_unpublished");
    }

    @Test
    void shouldForgetOneTableOfAWholePublicationButNoSinglePartition() throws Exception {
        database("whole", TABLES + """
                create table days(id int primary key) partition by list (id); create table may partition of days for values in (5);
                create publication whole for table a, b, days""");
        add();

        assertThatThrownBy(() -> sources().forget(name, "public.may")).hasMessageContaining("as a part of public.days");
        sources().forget(name, "public.b");
        sources().forget(name, "public.a");
        sql(INSERTS, "create table june partition of days for values in (6); insert into days values (6)");

        assertThat(stored()).containsExactly("june insert {id:6}");
        Resources resources = cluster.client().resources();
        assertThat(resources.plan(resources.export(), true).path("changes")).isEmpty();
        assertThat(resources.plan(file("tables: []"), false).path("problems").toString())
                .contains("stores its whole publication, which also has public.a");
    }

    @Test
    void shouldRefuseToAddASourceAgainThatWouldStoreMoreThanItNames() throws Exception {
        database("marked", TABLES + "create publication marked for table a, b");
        add();
        add("public.a");
        sources().remove(name, false);

        assertThatThrownBy(() -> add("public.a")).hasMessageContaining("also has public.b, and");
        add("public.a", "public.b");
    }

    @Test
    void shouldExportTheExclusionsOfTablesThatAreNotPublished() throws Exception {
        database("absent", TABLES + "create publication absent for table a");
        add();
        exclude("public.b", "hash");
        String excluded = "{\"public.b\":[\"hash\"]}";

        assertThat(cluster.client().resources().export().toString()).contains(excluded);
        sources().pause(name);
        sql("drop publication absent");
        assertThat(cluster.client().resources().export().toString()).contains(excluded);
    }

    @Test
    void shouldRebuildTheConfiguredSourceFromItsExport() throws Exception {
        ObjectNode export;
        try (InProcessCluster first = configured()) {
            Resources resources = first.client().resources();
            assertThat(resources.export().path("sources")).isEmpty();
            Sources sources = first.client().sources();
            sources.databases().addTables("main", List.of("public.b", "public.c"), null);
            sources.databases().excludeColumns("main", "public.b", List.of("hash"), null, false);
            sources.databases().setFullIdentity("main", List.of("public.b"), null, false);
            sources.forget("main", "public.c");
            assertThatThrownBy(() -> sources.forget("main", "public.a")).hasMessageContaining("source.tables");
            export = resources.export();

            ObjectNode without = export.deepCopy();
            without.putArray("sources");
            assertThat(resources.plan(without, true).path("changes")).isEmpty();
            assertThat(resources.plan(export, true).path("changes")).isEmpty();
        }
        assertThat(export.path("sources").toString().replace("\"", ""))
                .isEqualTo(
                        "[{name:main,added_tables:[public.b],excluded_columns:{public.b:[hash]},old_values:[public.b]}]");

        try (InProcessCluster rebuilt = configured()) {
            Resources resources = rebuilt.client().resources();
            resources.apply(export, true, false);

            assertThat(resources.export()).isEqualTo(export);
            ((ObjectNode) export.at("/sources/0")).put("slot", "other");
            export.withArray("sources").addObject().put("name", "crm");
            assertThat(resources.plan(export, false).path("problems").toString())
                    .contains("sources[0].slot", "sources[1].url");
        }
    }

    private static InProcessCluster configured() throws Exception {
        InProcessCluster own = InProcessCluster.stopped(1, TestPostgres.started(), new Schema.Notes());
        own.postgres()
                .execute(
                        "alter publication penstock owner to " + TestCluster.ROLE,
                        "grant create on schema public to " + TestCluster.ROLE,
                        "set role " + TestCluster.ROLE,
                        TABLES + "create table c(id int primary key); alter publication penstock add table a");
        Path config = own.configuration(0);
        Files.writeString(config, Files.readString(config).replace("source: {", "source: { tables: [public.a],"));
        own.start(0);
        own.leader();
        return own;
    }
}
