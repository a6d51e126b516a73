package dev.penstock.broker.features.destinations;

import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.base.secrets.MasterKey;
import dev.penstock.broker.engine.settings.SettingCodec;
import dev.penstock.broker.features.destinations.types.SinkType;
import dev.penstock.broker.features.groups.GroupService;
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
