// The part of the history that the charts of a page show.

const LEAST_SAMPLES = 24;

/**
 * Leaves out the time before the first sample, so that a young cluster fills its charts. All series begin at the same time.
 * @param {Api.Stats} stats
 * @returns {Api.Stats}
 */
export function sinceFirstSample(stats) {
    const {times, series, sources} = stats;
    const first = times.findIndex((_, index) => Object.values(series).some((column) => column?.[index] != null));
    const start = Math.max(0, Math.min(first, times.length - LEAST_SAMPLES));
    return {
        ...stats,
        times: times.slice(start),
        series: Object.fromEntries(Object.entries(series).map(([name, column]) => [name, column?.slice(start)])),
        sources: sources?.map(({name, events, lag_bytes: lag, retained_wal_bytes: retained}) =>
            ({name, events: events.slice(start), lag_bytes: lag.slice(start), retained_wal_bytes: retained.slice(start)})),
    };
}
