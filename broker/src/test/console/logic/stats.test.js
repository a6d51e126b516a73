import assert from 'node:assert/strict';
import {it} from 'node:test';
import {sinceFirstSample} from '../../../main/resources/console/logic/stats.js';

const times = [...Array(120).keys()];

/** A value equals its time. @param {(time: number) => boolean} isKnown */
const column = (isKnown) => times.map((time) => (isKnown(time) ? time : null));

it('should begin all series at the first sample, and keep each value at its time and each gap', () => {
    const events = column((time) => time >= 60 && time !== 61);
    const shown = sinceFirstSample({
        step_seconds: 5, leaders: [], times, series: {events, latency_p50_seconds: column((time) => time === 110)},
        sources: [{name: 'main', events, lag_bytes: events, retained_wal_bytes: events}],
    });

    assert.deepEqual(shown.times.slice(0, 3), [60, 61, 62]);
    assert.deepEqual(shown.series.events?.slice(0, 3), [60, null, 62]);
    assert.deepEqual(shown.sources?.[0]?.retained_wal_bytes.slice(0, 3), [60, null, 62]);
    assert.equal(shown.series.latency_p50_seconds?.[shown.times.indexOf(110)], 110);
});

it('should show two minutes of a cluster that has just started', () => {
    assert.equal(sinceFirstSample({step_seconds: 5, leaders: [], times, series: {events: column((time) => time > 117)}}).times.length, 24);
});
