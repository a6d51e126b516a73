package dev.penstock.base.config;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.Setting;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Writes docs/reference/configuration.md from the records, so that the page cannot disagree with the program. */
final class ConfigReference {

    private static final String HEAD = """
            # Configuration

            <!-- Generated from the records of broker.config; a test compares. Rewrite it with:
                 mvn -pl base -am package -Dtest=ConfigReferenceTest -Dsurefire.failIfNoSpecifiedTests=false -Dpenstock.docs.write=true -->

            One YAML file configures one node: `penstock start --config penstock.yaml`.
            `penstock init --nodes a.example,b.example,c.example` writes one for each node of a cluster.

            - An unknown setting is an error. All errors are reported at once, with their file and line.
              The exit code is 2 if the file is wrong, and 1 if the node could not start or had to stop.
            - Changes take effect at a restart, unless the table says otherwise.
            - **Durations** are `250ms`, `30s`, `5m`, `2h`, `7d` or ISO 8601 (`PT1H`); **sizes** are `512`, `256KiB`, `2GiB`
              or, in powers of ten, `10MB`.
            - **Secrets** are `{env: NAME}` or `{file: PATH}`; `{value: TEXT}` where the table says so. They are never shown.
              Blank lines around a secret are ignored, but spaces on its own line are a part of it.
            - Relative paths start at the directory of the file.
            - Files are in UTF-8, or in UTF-16 with a byte-order mark, as Windows PowerShell writes it.
            - `PENSTOCK_NODE__DATA_DIR` in the environment overrides `node.data_dir`, and so on for all values but `peers` and `keys`.
              A list has commas between its values: `PENSTOCK_SOURCE__TABLES=public.orders,public.customers`.
              A node does not start with a variable that has one underscore in place of the two, such as `PENSTOCK_NODE_DATA_DIR`.

            ## A node of three

            ```yaml
            cluster:
              id: shop-events
              secret: { file: cluster.secret }
            node:
              id: n1
              data_dir: /var/lib/penstock
            http:
              bind: 0.0.0.0:7800
              tls: { certificate_file: http.crt, key_file: http.key }
            raft:
              bind: 0.0.0.0:7900
              tls: { certificate_file: raft.crt, key_file: raft.key, ca_file: raft-ca.crt }
            peers:
              - { id: n1, http: "a.example:7800", raft: "a.example:7900" }
              - { id: n2, http: "b.example:7800", raft: "b.example:7900" }
              - { id: n3, http: "c.example:7800", raft: "c.example:7900" }
            source:
              url: postgresql://penstock@db.example:5432/shop
              password: { env: PENSTOCK_DB_PASSWORD }
              tables: [public.orders, public.customers]
            keys:
              - { id: app, secret: { env: PENSTOCK_APP_SECRET }, scopes: [admin] }
            ```
            """;

    private final StringBuilder page = new StringBuilder();

    private ConfigReference() {}

    static String markdown() {
        ConfigReference reference = new ConfigReference();
        reference.page.append(HEAD);
        reference.heads();
        reference.rows(NodeConfig.class, "");
        for (RecordComponent component : NodeConfig.class.getRecordComponents()) {
            reference.section(component);
        }
        return reference.page.toString();
    }

    private void section(RecordComponent component) {
        Class<?> type = KnownKeys.valueClass(component);
        if (!KnownKeys.isSection(type)) {
            return;
        }
        ConfigKey setting = KnownKeys.settingOf(component);
        page.append("\n## `")
                .append(setting.key())
                .append("`\n\n")
                .append(setting.doc())
                .append('\n');
        heads();
        rows(type.asSubclass(Record.class), setting.key() + (component.getType() == List.class ? "[]." : "."));
    }

    private void heads() {
        page.append("\n| Setting | Default, values | Meaning |\n| --- | --- | --- |\n");
    }

    private void rows(Class<? extends Record> type, String prefix) {
        for (RecordComponent component : KnownKeys.keysOf(type)) {
            ConfigKey setting = KnownKeys.settingOf(component);
            Class<?> value = KnownKeys.valueClass(component);
            boolean section = KnownKeys.isSection(value);
            // A section of the top level has a heading and a table of its own.
            if (section && prefix.isEmpty()) {
                continue;
            }
            cells(
                    "`" + prefix + setting.key() + "`",
                    values(component, setting),
                    setting.doc() + (section ? "" : setting.change().note()));
            if (section) {
                rows(value.asSubclass(Record.class), prefix + setting.key() + ".");
            }
        }
        for (Setting<?> setting : KnownKeys.settingsOf(type)) {
            String form = SettingBinder.words(setting)
                    .orElse(setting.type().argument().name().toLowerCase(Locale.ROOT));
            cells(
                    "`" + prefix + setting.name() + "`",
                    Optional.ofNullable(CaptureSettings.OF_NEW_SOURCE.all().get(setting))
                            .or(setting::defaultJson)
                            .map(value -> "`" + value.asText() + "`, " + form)
                            .orElse(form + ", optional"),
                    setting.description() + " See the [settings of sources](settings.md#sources).");
        }
    }

    private void cells(String... cells) {
        page.append('|');
        for (String cell : cells) {
            page.append(' ').append(cell.replace("|", "\\|")).append(cell.isEmpty() ? "|" : " |");
        }
        page.append('\n');
    }

    /** The default, then what else is allowed. */
    private static String values(RecordComponent component, ConfigKey setting) {
        Class<?> type = KnownKeys.valueClass(component);
        if (component.getType() == List.class) {
            return "list: " + form(component, setting);
        }
        if (component.getType() == Optional.class) {
            return form(component, setting) + ", optional";
        }
        if (setting.fallback().equals(ConfigKey.REQUIRED)) {
            return form(component, setting) + ", **required**";
        }
        String fallback = "`" + setting.fallback() + "`";
        if (type == boolean.class) {
            return fallback;
        }
        return fallback + ", "
                + (setting.atLeast().isEmpty()
                        ? form(component, setting)
                        : setting.atLeast() + " to " + setting.atMost());
    }

    private static String form(RecordComponent component, ConfigKey setting) {
        Class<?> type = KnownKeys.valueClass(component);
        if (KnownKeys.isSection(type)) {
            return "section";
        }
        if (type == Secret.class) {
            return setting.inlineSecret() ? "secret, also `{value: …}`" : "secret";
        }
        Form form = Forms.of(type, component.getName(), setting, Path.of(""));
        return type == String.class && !setting.pattern().isEmpty() ? form.expected() : form.name();
    }
}
