package dev.penstock.spring;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.domain.EntityScan;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.data.domain.AuditorAware;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

/** An application with Spring Data JPA and three data sources, which knows nothing of Penstock. */
@ImportAutoConfiguration({
    HibernateJpaAutoConfiguration.class,
    PenstockAutoConfiguration.class,
    ContextAutoConfiguration.class
})
@EnableJpaRepositories(considerNestedRepositories = true)
@EntityScan
class ContextShop {

    @Entity(name = "note")
    static class Note {
        @Id
        long id;

        Note() {}

        Note(long id) {
            this.id = id;
        }
    }

    interface Notes extends JpaRepository<Note, Long> {}

    static class Auditor implements AuditorAware<Object> {
        Supplier<Optional<Object>> answer = Optional::empty;

        @Override
        public Optional<Object> getCurrentAuditor() {
            return answer.get();
        }
    }

    @Bean
    Auditor auditor() {
        return new Auditor();
    }

    @Bean
    @Primary
    HikariDataSource pool(@Value("${shop.url}") String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(2);
        return pool;
    }

    @Bean
    DataSource lazy(HikariDataSource pool) {
        return new LazyConnectionDataSourceProxy(pool);
    }

    @Bean
    DataSource h2() {
        return new DriverManagerDataSource("jdbc:h2:mem:");
    }
}
