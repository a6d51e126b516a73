package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.engine.delivery.Attempt;
import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.route.AttemptFields;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the attempt of a receive from its header fields. Pure. */
public final class AttemptHeaders {

    static final String ID = AttemptFields.ID;
    static final String NUMBER = "Penstock-Attempt-Number";

    private static final Pattern VALID_ID = Pattern.compile("[\\x21-\\x7e]{1,128}");
    private static final Pattern VALID_NUMBER = Pattern.compile("[1-9]\\d{0,8}");
    private static final Pattern SDK_NUMBER = Pattern.compile("\\battempt=([1-9]\\d{0,8})\\b");
    private static final Pattern PHP_RETRIES = Pattern.compile("^(\\d{1,8})/");

    private AttemptHeaders() {}

    public static boolean isValidId(String id) {
        return VALID_ID.matcher(id).matches();
    }

    /** Throws {@link HttpFailure} if a field is malformed. */
    public static Optional<Attempt> ours(Headers headers) {
        Optional<String> id = headers.first(ID);
        Optional<String> number = headers.first(NUMBER);
        if (id.isPresent() ? !isValidId(id.get()) : number.isPresent()) {
            throw HttpFailure.invalid("expected 1 to 128 visible ASCII characters in the header field " + ID);
        }
        if (number.isPresent() && !VALID_NUMBER.matcher(number.get()).matches()) {
            throw HttpFailure.invalid("expected a whole number from 1 on in the header field " + NUMBER);
        }
        return id.map(name -> new Attempt(name, number.map(Integer::parseInt).orElse(1)));
    }

    /** The SDK for PHP counts its retries, and the others count their tries. */
    public static Optional<Attempt> ofAwsSdk(Headers headers) {
        return AttemptFields.ofAwsSdk(headers)
                .filter(AttemptHeaders::isValidId)
                .map(id -> new Attempt(
                        id,
                        find(headers, "amz-sdk-request", SDK_NUMBER)
                                .or(() -> find(headers, "aws-sdk-retry", PHP_RETRIES)
                                        .map(retries -> retries + 1))
                                .orElse(1)));
    }

    private static Optional<Integer> find(Headers headers, String name, Pattern number) {
        return headers.first(name)
                .map(number::matcher)
                .filter(Matcher::find)
                .map(found -> Integer.parseInt(found.group(1)));
    }
}
