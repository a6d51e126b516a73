package dev.penstock.broker.http.auth;

import dev.penstock.storage.codec.Hmac;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keys derived from secrets for a day, region and service: four of the five HMACs of a signature. Kept for known keys only;
 * when there are too many (a client that makes up regions) all are dropped. Thread-safe.
 */
final class SigningKeys {

    private static final int MAX_KEPT = 1_000;

    /** @param secret two may be good at a time, while a key is rotated */
    private record Name(String keyId, String secret, String date, String region, String service) {
        @Override
        public String toString() {
            return "Name[" + keyId + ", " + date + ", " + region + ", " + service + "]";
        }
    }

    private final Map<Name, Hmac> kept = new ConcurrentHashMap<>();

    Hmac get(ApiKey key, String date, String region, String service) {
        Name name = new Name(key.id(), key.secret(), date, region, service);
        Hmac known = kept.get(name);
        if (known != null) {
            return known;
        }
        Hmac derived = derive(key.secret(), date, region, service);
        if (kept.size() >= MAX_KEPT) {
            kept.clear();
        }
        kept.put(name, derived);
        return derived;
    }

    private static Hmac derive(String secret, String date, String region, String service) {
        Hmac derived = new Hmac(bytes("AWS4" + secret));
        for (String part : List.of(date, region, service, "aws4_request")) {
            derived = new Hmac(derived.of(bytes(part)));
        }
        return derived;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
