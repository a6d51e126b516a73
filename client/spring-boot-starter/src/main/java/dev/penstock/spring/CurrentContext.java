package dev.penstock.spring;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.Principal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.data.domain.AuditorAware;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.util.ClassUtils;

/**
 * Gives the trace and the user of the calling thread as the JSON of a context. Each optional library has a class of its own here, which is
 * loaded only if the application has that library. Thread-safe.
 */
final class CurrentContext implements Supplier<Optional<String>> {

    private static final System.Logger LOG = System.getLogger(CurrentContext.class.getPackageName());

    /** With only ASCII, no name of a user can make a write fail in a database with another encoding. */
    private static final ObjectWriter JSON = JsonMapper.builder()
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .build()
            .writer();

    /** If two have the same member, the first one counts. */
    private final List<Supplier<Map<String, String>>> sources = new ArrayList<>();

    /** An auditor may itself write to the database. */
    private static final ScopedValue<Boolean> ASKING = ScopedValue.newInstance();

    CurrentContext(BeanFactory beans) {
        if (has("io.micrometer.tracing.Tracer")) {
            sources.add(new OfTracer(beans));
        }
        if (has("org.springframework.data.domain.AuditorAware")) {
            sources.add(new OfAuditor(beans));
        }
        if (has("org.springframework.security.core.Authentication")) {
            sources.add(new OfSecurity());
        }
    }

    private static boolean has(String type) {
        return ClassUtils.isPresent(type, CurrentContext.class.getClassLoader());
    }

    @Override
    public Optional<String> get() {
        Map<String, String> members = new TreeMap<>();
        if (!ASKING.isBound()) {
            ScopedValue.where(ASKING, true).run(() -> sources.forEach(source -> add(source, members)));
        }
        try {
            return members.isEmpty() ? Optional.empty() : Optional.of(JSON.writeValueAsString(members));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void add(Supplier<Map<String, String>> source, Map<String, String> members) {
        try {
            source.get().forEach(members::putIfAbsent);
        } catch (RuntimeException e) {
            // Many auditors throw outside of a request, and a job must still be able to write.
            LOG.log(System.Logger.Level.DEBUG, "A part of the transaction's context is unknown", e);
        }
    }

    private record OfTracer(BeanFactory beans) implements Supplier<Map<String, String>> {

        /** The traceparent is made here, because the application's propagator may write only the headers of B3. */
        @Override
        public Map<String, String> get() {
            Span span = beans.getBeanProvider(Tracer.class)
                    .getIfUnique(() -> Tracer.NOOP)
                    .currentSpan();
            if (span == null || span.context().traceId().replace("0", "").isEmpty()) {
                return Map.of();
            }
            TraceContext trace = span.context();
            Map<String, String> headers = new HashMap<>();
            beans.getBeanProvider(Propagator.class)
                    .ifUnique(propagator ->
                            propagator.inject(trace, headers, (unused, name, value) -> headers.put(name, value)));
            headers.keySet().retainAll(List.of("tracestate"));
            String traceId = "0".repeat(32 - trace.traceId().length()) + trace.traceId();
            headers.put(
                    "traceparent",
                    "00-" + traceId + "-" + trace.spanId() + (Boolean.TRUE.equals(trace.sampled()) ? "-01" : "-00"));
            return headers;
        }
    }

    private record OfAuditor(BeanFactory beans) implements Supplier<Map<String, String>> {

        /** Any other auditor is usually an entity, whose text may have a password. */
        @Override
        public Map<String, String> get() {
            AuditorAware<?> auditors = beans.getBeanProvider(AuditorAware.class).getIfUnique();
            Object auditor =
                    auditors == null ? null : auditors.getCurrentAuditor().orElse(null);
            if (auditor instanceof CharSequence || auditor instanceof Number || auditor instanceof UUID) {
                return Map.of("user", auditor.toString());
            }
            return auditor instanceof Principal principal ? Map.of("user", principal.getName()) : Map.of();
        }
    }

    private static final class OfSecurity implements Supplier<Map<String, String>> {

        @Override
        public Map<String, String> get() {
            Authentication user = SecurityContextHolder.getContext().getAuthentication();
            return user != null && new AuthenticationTrustResolverImpl().isAuthenticated(user)
                    ? Map.of("user", user.getName())
                    : Map.of();
        }
    }
}
