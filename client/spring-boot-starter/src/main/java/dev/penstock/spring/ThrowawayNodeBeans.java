package dev.penstock.spring;

import dev.penstock.client.ThrowawayNode;
import java.io.IOException;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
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

    @Bean
    @DependsOnDatabaseInitialization
    ThrowawayNode penstockNode(BeanFactory beans, Environment environment) throws IOException, InterruptedException {
        if (beans.containsBean(JPA)) {
            Object unused = beans.getBean(JPA);
        }
        String url = environment.getProperty("penstock.test.database-url");
        return ThrowawayNode.start(
                url != null ? url : urlOf(beans.getBean(DataSource.class)),
                Path.of(environment.getProperty("penstock.test.resources", "resources.yaml")),
                Binder.get(environment)
                        .bind("penstock.test.options", String[].class)
                        .orElse(new String[0]));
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
