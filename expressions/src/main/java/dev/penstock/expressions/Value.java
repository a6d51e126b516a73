package dev.penstock.expressions;

import dev.penstock.base.alerts.UnsentValue;
import dev.penstock.storage.json.JsonSlice;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The value of a part of an expression for one event. */
sealed interface Value {

    /** No value. In SQL both would be null; they differ for {@code has()}. */
    enum Missing implements Value {
        /** JSON null. */
        NULL,
        /** The member is absent. */
        ABSENT
    }

    /** A condition's value, or a boolean. */
    enum Bool implements Value {
        FALSE,
        TRUE;

        static Bool of(boolean value) {
            return value ? TRUE : FALSE;
        }
    }

    /** @param text as it was written */
    record Numeric(Numeral numeral, String text) implements Value {

        static Numeric of(long value) {
            return new Numeric(Numeral.of(value), Long.toString(value));
        }
    }

    /** A string. In a record it may be of any Postgres type that is rendered as one, numeric for one. */
    record Text(String text) implements Value {}

    /** A point in time. */
    record Time(Instant moment) implements Value {}

    /** An object or array, not looked into. */
    enum Structure implements Value {
        OBJECT,
        ARRAY
    }

    /** An object or array with its text, for an expression that may write it. */
    record Json(JsonSlice slice) implements Value {}

    /** An array whose elements were asked for. */
    record Elements(List<Value> values, JsonSlice slice) implements Value {
        public Elements {
            values = List.copyOf(values);
        }
    }

    /**
     * The evaluation failed.
     *
     * @param unsent present if the cause is that Postgres has not sent a value
     */
    record Failed(String reason, Optional<UnsentValue> unsent) implements Value {
        Failed(String reason) {
            this(reason, Optional.empty());
        }
    }

    default boolean isUnsent() {
        return this instanceof Failed failed && failed.unsent().isPresent();
    }

    default boolean isMissing() {
        return this instanceof Missing;
    }

    /** For reasons; never the value itself. */
    default String described() {
        if (this instanceof Missing) {
            return "null";
        }
        if (this instanceof Bool) {
            return "a boolean";
        }
        if (this instanceof Numeric) {
            return "a number";
        }
        if (this instanceof Text) {
            return "text";
        }
        if (this instanceof Time) {
            return "a time";
        }
        boolean isObject = this instanceof Json json ? json.slice().isObject() : this == Structure.OBJECT;
        return isObject ? "an object" : "an array";
    }
}
