package dev.penstock.client;

import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Pattern;

/**
 * A text that also answers the methods for numbers. Events have numeric and large bigint values as strings, for which
 * Jackson's own node returns 0. In all else it is that node. Immutable.
 */
final class NumericText extends TextNode {
    private static final long serialVersionUID = 1L;

    /** The forms in which Postgres writes these types. */
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+(\\.[0-9]+)?|NaN|-?Infinity");

    NumericText(String text) {
        super(text);
    }

    static boolean isNumeric(String text) {
        return NUMBER.matcher(text).matches();
    }

    /** Throws {@link NumberFormatException} for NaN and the infinities, as Jackson's node for a double does. */
    @Override
    public BigDecimal decimalValue() {
        return isNumeric(textValue()) ? new BigDecimal(textValue()) : super.decimalValue();
    }

    @Override
    public BigInteger bigIntegerValue() {
        return decimalValue().toBigInteger();
    }

    @Override
    public long longValue() {
        return decimalValue().longValue();
    }

    @Override
    public int intValue() {
        return decimalValue().intValue();
    }

    @Override
    public short shortValue() {
        return decimalValue().shortValue();
    }

    @Override
    public double doubleValue() {
        return isNumeric(textValue()) ? Double.parseDouble(textValue()) : super.doubleValue();
    }

    @Override
    public float floatValue() {
        return (float) doubleValue();
    }
}
