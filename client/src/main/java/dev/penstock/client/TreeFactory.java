package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import org.jspecify.annotations.Nullable;

/**
 * Makes the trees that applications get. Jackson 3 does not know the nodes of Jackson 2, and would write their getters. It reads the same
 * annotations, so objects and arrays name their values with one. Stateless.
 */
final class TreeFactory extends JsonNodeFactory {
    private static final long serialVersionUID = 1L;

    @Override
    public TextNode textNode(@Nullable String text) {
        return text == null ? super.textNode(text) : new NumericText(text);
    }

    @Override
    public ObjectNode objectNode() {
        return new PortableObject(this);
    }

    @Override
    public ArrayNode arrayNode() {
        return new PortableArray(this);
    }

    @SuppressWarnings("unchecked") // javac reports the inherited deepCopy
    static final class PortableObject extends ObjectNode {
        private static final long serialVersionUID = 1L;

        PortableObject(JsonNodeFactory factory) {
            super(factory);
        }

        @JsonValue
        @Nullable
        Object plain() {
            return PlainValues.of(this);
        }
    }

    @SuppressWarnings("unchecked") // javac reports the inherited deepCopy
    static final class PortableArray extends ArrayNode {
        private static final long serialVersionUID = 1L;

        PortableArray(JsonNodeFactory factory) {
            super(factory);
        }

        @JsonValue
        @Nullable
        Object plain() {
            return PlainValues.of(this);
        }
    }
}
