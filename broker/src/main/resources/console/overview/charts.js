// The charts that the cluster and each group have in common.
import {useMemo} from 'preact/hooks';
import {useQuery} from '../api/hooks.js';
import {compact, rate, seconds} from '../logic/format.js';
import {sinceFirstSample} from '../logic/stats.js';
import {Chart} from '../ui/chart.js';

/** The leader takes a sample every five seconds. */
export const SAMPLES = {everyMillis: 5000, keep: true};

/** @type {Api.Stats} */
const NO_STATS = {step_seconds: 5, times: [], leaders: [], series: {}};

/** @param {Api.Query<Api.Stats> | false} query */
export function useStats(query) {
    const stats = useQuery(query, SAMPLES).data ?? NO_STATS;
    return useMemo(() => sinceFirstSample(stats), [stats]);
}

/** @param {Api.Stats} stats @param {'events' | 'delivered'} inflow */
export const throughputChart = ({times, series}, inflow) => Chart({
    title: 'Throughput', times, format: rate,
    lines: [
        {title: inflow === 'events' ? 'Captured' : 'Delivered', values: series[inflow]},
        {title: 'Acknowledged', values: series.acknowledged},
        {title: 'Redelivered', values: series.redelivered},
    ],
});

/** @param {Api.Stats} stats */
export const latencyChart = ({times, series}) => Chart({
    title: 'From commit to acknowledgement', times, format: seconds,
    lines: [{title: 'Median', values: series.latency_p50_seconds}, {title: '99th percentile', values: series.latency_p99_seconds}],
});

/** @param {Api.Stats} stats */
export const backlogChart = ({times, series}) => Chart({
    title: 'Backlog', times, format: compact,
    lines: [{title: 'Waiting', values: series.backlog}, {title: 'In flight', values: series.in_flight}],
});

/** @param {Api.Stats} stats */
export const ageChart = ({times, series}) => Chart({
    title: 'Age of the oldest message', times, format: seconds,
    lines: [{title: 'Not acknowledged', values: series.oldest_unsettled_seconds}],
});
