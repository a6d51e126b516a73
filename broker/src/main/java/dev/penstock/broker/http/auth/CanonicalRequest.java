package dev.penstock.broker.http.auth;

import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.PercentCoding;
import dev.penstock.broker.http.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The text that an AWS signature is made over. Stateless. */
final class CanonicalRequest {

    private CanonicalRequest() {}

    /**
     * @param headers those of the request, or as they may have been before a proxy
     * @param path in the encoding that is tried
     */
    static String of(Request request, Headers headers, Signature signature, String path, String payloadHash) {
        StringBuilder text = new StringBuilder(1_024);
        text.append(request.method()).append('\n');
        text.append(path).append('\n');
        text.append(query(request.head().rawQuery(), signature.presigned())).append('\n');
        for (String name : signature.signedHeaders()) {
            text.append(name).append(':');
            appendValues(text, headers, name);
            text.append('\n');
        }
        text.append('\n');
        text.append(String.join(";", signature.signedHeaders())).append('\n');
        return text.append(payloadHash).toString();
    }

    static String query(String rawQuery, boolean withoutSignature) {
        if (rawQuery.isEmpty()) {
            return "";
        }
        List<PercentCoding.Parameter> encoded = new ArrayList<>();
        for (PercentCoding.Parameter parameter : PercentCoding.parameters(rawQuery)) {
            if (!withoutSignature || !parameter.name().equals("X-Amz-Signature")) {
                encoded.add(new PercentCoding.Parameter(
                        PercentCoding.encode(parameter.name(), false), PercentCoding.encode(parameter.value(), false)));
            }
        }
        encoded.sort(Comparator.comparing(PercentCoding.Parameter::name).thenComparing(PercentCoding.Parameter::value));
        List<String> pairs = new ArrayList<>();
        encoded.forEach(parameter -> pairs.add(parameter.name() + "=" + parameter.value()));
        return String.join("&", pairs);
    }

    private static void appendValues(StringBuilder text, Headers headers, String name) {
        String separator = "";
        for (String value : headers.all(name)) {
            text.append(separator).append(value.contains("  ") ? value.strip().replaceAll(" +", " ") : value.strip());
            separator = ",";
        }
    }
}
