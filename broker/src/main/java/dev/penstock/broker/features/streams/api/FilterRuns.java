package dev.penstock.broker.features.streams.api;

import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.features.streams.FilterTrial;

/** {@link FilterTrial#run}; blocks. */
public interface FilterRuns {
    FilterTrial.Result run(String stream, GroupFilter filter, int last);
}
