package dev.penstock.broker.features.sources;

import dev.penstock.base.alerts.Words;
import dev.penstock.base.httpclient.AddressRule;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.setup.SourcePreflight;
import dev.penstock.replicator.setup.StoredTables;
import dev.penstock.storage.model.PublicationFacts.Unlogged;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Says why a new source is refused although its database can be read. A source that exists runs on. Stateless. */
public final class NewSourceRules {

    private static final AddressRule PUBLIC = AddressRule.allowing(List.of());

    /** With one of these parameters the user has decided how the connection is protected. */
    private static final Pattern CHOSEN_PROTECTION = Pattern.compile("[?&](sslmode=|gssEncMode=require)");

    private NewSourceRules() {}

    /** Asks the database of a source that stands in the nodes' configuration, and blocks. One that cannot be read at all fails by itself. */
    static Optional<String> refusalOfConfigured(SourceConfig source, boolean takesAllTables) {
        SourcePreflight.Result checked = SourcePreflight.examine(source);
        return checked.problems().isEmpty() ? refusalOfConfigured(source, checked, takesAllTables) : Optional.empty();
    }

    /** Also asks for the tables of the publication, and blocks. */
    public static Optional<String> refusalOfConfigured(SourceConfig source, SourcePreflight.Result checked) {
        return refusalOfConfigured(source, checked, false);
    }

    private static Optional<String> refusalOfConfigured(
            SourceConfig source, SourcePreflight.Result checked, boolean takesAllTables) {
        CaptureFilter filter = new CaptureFilter(source.tables(), SourceDefinition.EMPTY, StreamTables.EMPTY);
        try {
            SourceConfig named = source.withCapture(() -> filter);
            return StoredTables.refusal(named)
                    .or(() -> takesAllTables ? leavesOutTables(named, StoredTables.published(named)) : Optional.empty())
                    .or(() -> refusal(source, checked));
        } catch (NotAccepted unreachable) {
            return Optional.of(unreachable.failure().whole());
        }
    }

    static Optional<String> refusal(SourceConfig source, SourcePreflight.Result checked) {
        return namesUnlogged(source.tables(), checked.unlogged())
                .or(() -> unencrypted(source.jdbcUrl(), checked.withoutTls()))
                .or(() -> losesPartitions(source.options(), checked.losingPartitions()));
    }

    /**
     * Is for a source that would store its whole publication although it names tables.
     *
     * @param published as the source would have it if it stored only these tables
     */
    static Optional<String> leavesOutTables(SourceConfig source, CatalogView published) {
        List<String> unnamed = StoredTables.unnamed(published);
        return unnamed.isEmpty()
                ? Optional.empty()
                : Optional.of("publication '" + source.publication() + "' also has " + Words.names(unnamed)
                        + ", and this source would store all its tables, because the cluster's upgrade is not finalized or the source has"
                        + " stored them before. Name these tables too, or name none. To leave them out, use `penstock sources forget`"
                        + " afterwards, or give a new source a publication of its own");
    }

    /** A table with an unlogged partition counts too. */
    private static Optional<String> namesUnlogged(List<String> tables, List<Unlogged> unlogged) {
        Collection<TableName> named = new TableFilter(tables).named();
        List<Unlogged> needed =
                unlogged.stream().filter(one -> one.isPartOf(named::contains)).toList();
        if (needed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("Postgres sends no changes of "
                + Words.names(needed.stream().map(one -> one.table().text()).toList())
                + ", because they are unlogged; name only logged tables and partitions, or "
                + needed.stream().map(Unlogged::advice).collect(Collectors.joining(", and ")));
    }

    /** @param withoutTls the IP addresses of the host if the connection is not encrypted; otherwise empty */
    static Optional<String> unencrypted(String jdbcUrl, List<String> withoutTls) {
        if (CHOSEN_PROTECTION.matcher(jdbcUrl).find()) {
            return Optional.empty();
        }
        return withoutTls.stream()
                .filter(address -> PUBLIC.allows(InetAddress.ofLiteral(address.replaceFirst("%.*", ""))))
                .findFirst()
                .map(address -> "Postgres has the public address " + address
                        + " and offers no TLS, so every row would cross the"
                        + " network unencrypted; set ssl = on there and add sslmode=verify-full to the URL, or add sslmode=disable if"
                        + " the network is your own");
    }

    /** @param partitioned the partitioned tables whose attached partitions this version of Postgres can overlook */
    private static Optional<String> losesPartitions(SettingValues options, List<String> partitioned) {
        if (partitioned.isEmpty() || options.getOrDefault(CaptureSettings.ACCEPT_DECODING_BUGS)) {
            return Optional.empty();
        }
        return Optional.of("Postgres 14 can silently leave out the changes of a table that is attached to "
                + Words.names(partitioned)
                + "; update the server to 15 or later, name the partitions instead, or accept this risk with"
                + " --accept-decoding-bugs or the source's setting accept_decoding_bugs");
    }
}
