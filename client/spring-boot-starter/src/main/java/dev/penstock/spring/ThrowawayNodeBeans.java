package dev.penstock.spring;

import dev.penstock.client.ThrowawayNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.test.context.DynamicPropertyRegistrar;

/** The beans of {@link WithThrowawayNode}. */
final class ThrowawayNodeBeans {

    /** Hibernate can create the tables, although Spring does not count it as an initializer of the database. */
    private static final String JPA = "entityManagerFactory";

    @ConfigurationProperties(Settings.PREFIX)
    record Settings(
            @DefaultValue("resources.yaml") String resources,
            @DefaultValue("") String databaseUrl,
            @DefaultValue List<String> options) {

        static final String PREFIX = "penstock.test";

        /** The other components can have passwords. */
        @Override
        public String toString() {
            return "Settings[" + resources + "]";
        }
    }

    @Bean
    @DependsOnDatabaseInitialization
    ThrowawayNode penstockNode(BeanFactory beans, Environment environment) throws IOException, InterruptedException {
        if (beans.containsBean(JPA)) {
            Object unused = beans.getBean(JPA);
        }
        Settings settings = Binder.get(environment).bindOrCreate(Settings.PREFIX, Settings.class);
        return ThrowawayNode.start(
                settings.databaseUrl().isEmpty() ? urlOf(beans.getBean(DataSource.class)) : settings.databaseUrl(),
                Path.of(settings.resources()),
                settings.options().toArray(String[]::new));
    }

    private static String urlOf(DataSource pool) {
        SimpleDriverDataSource settings = DataSourceBuilder.derivedFrom(pool)
                .type(SimpleDriverDataSource.class)
                .build();
        return JdbcUrls.toPostgres(String.valueOf(settings.getUrl()), settings.getUsername(), settings.getPassword());
    }

    /** Spring creates this bean, and so the node, before those of the application. Its properties hide all others, so no test reaches a real cluster. */
    @Bean
    DynamicPropertyRegistrar penstockNodeProperties(ThrowawayNode node) {
        return properties -> {
            node.variables().forEach((name, value) -> properties.add(name, () -> value));
            properties.add("penstock.url", () -> node.variables().get("PENSTOCK_URL"));
            properties.add("penstock.token", () -> node.variables().get("PENSTOCK_TOKEN"));
            properties.add("penstock.ca-file", () -> "");
            properties.add("penstock.consume", () -> false);
        };
    }

    @Bean
    TestListeners penstockTestListeners(ThrowawayNode node, Listeners listeners) {
        return new TestListeners(node, listeners);
    }
}
