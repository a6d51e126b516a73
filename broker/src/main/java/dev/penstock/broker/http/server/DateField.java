package dev.penstock.broker.http.server;

import io.netty.handler.codec.DateFormatter;
import io.netty.util.AsciiString;
import java.time.Instant;
import java.util.Date;

/** The value of a response's {@code Date}, formatted once a second. Thread-safe. */
record DateField(long second, AsciiString text) {

    private static volatile DateField latest = new DateField(-1, AsciiString.EMPTY_STRING);

    static AsciiString of(Instant now) {
        DateField known = latest;
        if (known.second != now.getEpochSecond()) {
            known = new DateField(now.getEpochSecond(), new AsciiString(DateFormatter.format(Date.from(now))));
            latest = known;
        }
        return known.text;
    }
}
