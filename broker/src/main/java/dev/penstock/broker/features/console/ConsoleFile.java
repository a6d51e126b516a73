package dev.penstock.broker.features.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/** A file of the console, as the responses for clients with and without gzip. Immutable. */
record ConsoleFile(Response plain, Response compressed) {

    /** A name, or a folder and a name. No such path leads out of the console's folder. */
    private static final Pattern PATH = Pattern.compile("(?:[a-z]+/)?[a-z0-9-]+\\.([a-z0-9]+)");

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "txt", "text/plain; charset=utf-8",
            "png", "image/png",
            "svg", "image/svg+xml",
            "woff2", "font/woff2");

    private static final Pattern IMPORT_MAP =
            Pattern.compile("<script type=\"importmap\">(.*?)</script>", Pattern.DOTALL);
    private static final Pattern REFUSED_CODING = Pattern.compile(".*;\\s*q=0(\\.0*)?");

    /** Trusted types make the browser refuse any text as markup, so that a row's value cannot become a script. */
    private static final String POLICY = "default-src 'none'; script-src 'self'%s; style-src 'self'; img-src 'self';"
            + " font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'";

    /** Reads the file from the program's jar, and so waits for the disk. Empty if the console has no such file. */
    static Optional<ConsoleFile> read(String path) {
        Matcher name = PATH.matcher(path);
        return name.matches() && TYPES.containsKey(name.group(1))
                ? resource("console/" + path).map(content -> of(name.group(1), content))
                : Optional.empty();
    }

    static ConsoleFile of(String extension, byte[] content) {
        String type = Objects.requireNonNull(TYPES.get(extension));
        String policy = POLICY.formatted(extension.equals("html") ? importMapSource(content) : "");
        return new ConsoleFile(
                response(type, policy, content),
                response(type, policy, gzip(content)).with("Content-Encoding", "gzip"));
    }

    static Optional<byte[]> resource(String path) {
        try (InputStream file = ConsoleFile.class.getResourceAsStream("/" + path)) {
            return file == null ? Optional.empty() : Optional.of(file.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("reading the program's own files", e);
        }
    }

    Response responseTo(Headers request) {
        boolean takesGzip = request.elements("Accept-Encoding").stream()
                .anyMatch(coding -> coding.startsWith("gzip")
                        && !REFUSED_CODING.matcher(coding).matches());
        return takesGzip ? compressed : plain;
    }

    /** A browser asks again at each load, because an upgrade changes the files and keeps their names. */
    private static Response response(String type, String policy, byte[] body) {
        return Response.of(200, type, body)
                .with("ETag", '"' + sha256(body) + '"')
                .with("Cache-Control", "no-cache")
                .with("Vary", "Accept-Encoding")
                .with("Content-Security-Policy", policy)
                .with("Cross-Origin-Opener-Policy", "same-origin")
                .with("Referrer-Policy", "no-referrer")
                .with("X-Content-Type-Options", "nosniff");
    }

    /** An import map has to be inline, so the policy names it by its hash. */
    private static String importMapSource(byte[] page) {
        Matcher map = IMPORT_MAP.matcher(new String(page, UTF_8));
        return map.find() ? " 'sha256-" + sha256(map.group(1).getBytes(UTF_8)) + "'" : "";
    }

    private static String sha256(byte[] bytes) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    private static byte[] gzip(byte[] content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream compressing = new GZIPOutputStream(bytes)) {
            compressing.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException("compressing in memory", e);
        }
        return bytes.toByteArray();
    }
}
