package dev.penstock.broker.sinks.stored;

import dev.penstock.broker.groups.GroupService;
import dev.penstock.broker.keys.MasterKey;
import dev.penstock.broker.ports.AppliedState;
import dev.penstock.broker.settings.SettingCodec;
import dev.penstock.broker.sinks.types.SinkType;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The sinks of a node. They can be stored and tested, but nothing runs them. */
public final class ServedSinks implements SinkObserver {

    public final SinkService service;
    public final StoredSinks stored;

    public ServedSinks(GroupService groups, AppliedState state, Optional<MasterKey> masterKey, List<SinkType> types) {
        SettingCodec codec = new SettingCodec(state::hasFeatureLevel, masterKey);
        service = new SinkService(groups, state, new SinkDestinations(types, MemorySinkType.PORTS, codec, "demo"));
        stored = new StoredSinks(service, state, this, Clock.systemUTC());
    }

    @Override
    public void sent(String sink, int accepted, int rejected, int failed, long millis) {}

    @Override
    public void existing(Set<String> sinks, Set<String> disabled) {}
}
