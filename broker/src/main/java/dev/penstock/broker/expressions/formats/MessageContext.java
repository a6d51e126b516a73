package dev.penstock.broker.expressions.formats;

/**
 * What a format can use beside the event's JSON.
 *
 * @param group empty if the reader has no group
 * @param epoch of the event's source; 0 if it is unknown
 */
public record MessageContext(String group, int epoch) {

    public static final MessageContext NONE = new MessageContext("", 0);
}
