package dev.penstock.broker.features.destinations.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.settings.Setting;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codec;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.None;
import dev.penstock.broker.http.bind.Schemas;
import dev.penstock.broker.http.bind.SettingMembers;
import dev.penstock.expressions.settings.KindSettings;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.webhook.EndpointSettings;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** The bodies of requests about sinks, with schemas that follow from the settings. {@link SinkRequests} reads their members. */
final class SinkBodies {

    private SinkBodies() {}

    /** Keeps the JSON of a body, and describes it. */
    abstract static class Unread<T> implements Codec<T> {

        private final String schemaName;
        private final Function<ObjectNode, T> body;
        private final Function<Schemas, ObjectNode> schema;

        Unread(String schemaName, Function<ObjectNode, T> body, Function<Schemas, ObjectNode> schema) {
            this.schemaName = schemaName;
            this.body = body;
            this.schema = schema;
        }

        @Override
        public ObjectNode schema(Schemas schemas) {
            return schemas.named(schemaName, () -> schema.apply(schemas));
        }

        @Override
        public T read(JsonNode json, String name) {
            return body.apply((ObjectNode) json);
        }

        /** A change does not name its type, so these are the settings of all types. */
        @Override
        public List<Setting<?>> settings() {
            return SinkTypes.ALL.stream()
                    .flatMap(type -> SinkRequests.settingsOf(type).stream())
                    .toList();
        }
    }

    @As(NewSink.Form.class)
    record NewSink(ObjectNode json) {
        static final class Form extends Unread<NewSink> {
            Form() {
                super("NewSink", NewSink::new, SinkBodies::anyNewSink);
            }
        }
    }

    @As(SinkChange.Form.class)
    record SinkChange(ObjectNode json) {
        static final class Form extends Unread<SinkChange> {
            Form() {
                super("SinkChange", SinkChange::new, SinkBodies::anyChange);
            }
        }
    }

    @As(NewWebhook.Form.class)
    record NewWebhook(ObjectNode json) {
        static final class Form extends Unread<NewWebhook> {
            Form() {
                super(
                        "NewWebhook",
                        NewWebhook::new,
                        schemas -> webhook(schemas, SinkRequests.Common.class, "name", "url"));
            }
        }
    }

    @As(WebhookChange.Form.class)
    record WebhookChange(ObjectNode json) {
        static final class Form extends Unread<WebhookChange> {
            Form() {
                super(
                        "WebhookChange",
                        WebhookChange::new,
                        schemas -> webhook(schemas, SinkRequests.WebhookMembers.class));
            }
        }
    }

    @As(UnsavedEndpoint.Form.class)
    record UnsavedEndpoint(ObjectNode json) {
        static final class Form extends Unread<UnsavedEndpoint> {
            Form() {
                super("UnsavedEndpoint", UnsavedEndpoint::new, schemas -> webhook(schemas, None.class, "url"));
            }
        }
    }

    @Doc("The certificate for an endpoint that requires mutual TLS.")
    record CertificateWithKey(
            @Doc("The certificate and its intermediates, in PEM.")
            String certificate,

            @Doc("Its private key in PEM, as PKCS #8 and not encrypted.")
            String key) {}

    private static ObjectNode anyNewSink(Schemas schemas) {
        ObjectNode any = JsonNodeFactory.instance.objectNode();
        for (SinkType type : SinkTypes.ALL) {
            any.withArrayProperty("oneOf")
                    .add(schemas.named("New" + capitalized(type.name()) + "Sink", () -> newSink(schemas, type)));
        }
        return any;
    }

    static String capitalized(String word) {
        return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
    }

    /** Only {@code type} is required of every sink. What else is required depends on it. */
    private static ObjectNode newSink(Schemas schemas, SinkType type) {
        ObjectNode schema = with(schemas, SinkRequests.Common.class, SinkRequests.settingsOf(type), false);
        schema.withObjectProperty("properties").set("type", Schemas.words(List.of(type.name())));
        schema.putArray("required").add("type");
        type.settings().stream()
                .filter(Setting::isRequired)
                .map(Setting::name)
                .forEach(schema.putObject("dependentRequired").putArray("type")::add);
        return schema.put("description", type.description());
    }

    private static ObjectNode anyChange(Schemas schemas) {
        return with(
                        schemas,
                        SinkRequests.CommonChange.class,
                        Setting.joined(SinkSettings.SHARED, KindSettings.of(ConsumerKind.SINK)),
                        true)
                .put(
                        "description",
                        "It may also have the settings of the sink's type. Null restores the default of one.")
                .put("additionalProperties", true);
    }

    private static ObjectNode webhook(Schemas schemas, Class<?> common, String... required) {
        SinkType type = SinkTypes.WEBHOOK;
        boolean isChange = required.length == 0;
        ObjectNode schema = with(
                schemas, common, common == None.class ? type.allSettings() : SinkRequests.settingsOf(type), isChange);
        ObjectNode members = schema.withObjectProperty("properties");
        members.set("client_certificate", schemas.of(CertificateWithKey.class));
        for (Setting<?> setting : type.settings()) {
            if (setting.isTagged() ? !isChange : isUnsetByNull(setting)) {
                members.set(setting.name(), Schemas.nullable(members.withObjectProperty(setting.name())));
            }
        }
        Stream.of(required).forEach(name -> schema.withArrayProperty("required").add(name));
        return schema;
    }

    /** Under {@code /v1/webhooks}, null leaves any other setting as it is. */
    static boolean isUnsetByNull(Setting<?> setting) {
        return setting.isTagged()
                || setting.equals(EndpointSettings.PROXY)
                || setting.equals(EndpointSettings.CLIENT_CERTIFICATE);
    }

    private static ObjectNode with(Schemas schemas, Class<?> common, List<Setting<?>> settings, boolean isChange) {
        ObjectNode schema = schemas.object(common);
        schema.withObjectProperty("properties")
                .setAll(new SettingMembers.Given(settings, isChange)
                        .schema(schemas)
                        .withObjectProperty("properties"));
        return schema;
    }
}
