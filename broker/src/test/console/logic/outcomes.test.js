import assert from 'node:assert/strict';
import {it} from 'node:test';
import {seekText} from '../../../main/resources/console/logic/consumers.js';
import {comparison} from '../../../main/resources/console/logic/events.js';
import {notLive} from '../../../main/resources/console/logic/health.js';
import * as outcomes from '../../../main/resources/console/logic/outcomes.js';

/** A response of which only some members matter. @param {object} members @returns {any} */
const some = (members) => members;

/** @param {outcomes.Statement} statement */
const said = (statement) => (typeof statement === 'string' ? `good: ${statement}` : `${statement.tone}: ${statement.text}`);

it('should report no success for what has changed nothing', () => {
    const statements = [
        outcomes.created({name: 'a', existed: true}), outcomes.dropped('a', 0, 1), outcomes.redriven('a', 0),
        outcomes.retried({retried: 0}), outcomes.consumed(0, 0), outcomes.lossAccepted('a', {accepted: 0}),
        outcomes.oldValuesSet(['t'], some({statements: []})), outcomes.backfillState(some({state: 'done'}), 'canceled'),
        outcomes.backfillState(some({state: 'running', existed: true}), 'running'), outcomes.replayState('a', some({state: 'done'})),
        outcomes.verificationState(some({running: null, last: {state: 'equal'}})),
    ];
    assert.deepEqual(statements.map(said).filter((text) => !text.startsWith('info')), []);
});

it('should say which part of an action has had no effect', () => {
    assert.equal(said(outcomes.dropped('a', 2, 3)),
        'info: 2 dead letters of a are deleted. 1 other had been redriven or deleted meanwhile.');
    assert.equal(said(outcomes.consumed(3, 1)), 'warn: This page has received 3 messages, but could acknowledge only 1.');
});

it('should pass on the warning of a redrive', () => {
    assert.equal(said(outcomes.redriven('a', 2, 2, ['run the replay'])), 'warn: 2 dead letters went back to a. Run the replay.');
});

it('should not say that something runs whose response shows that it does not', () => {
    const statements = [
        outcomes.consumerControlled({name: 'a', state: 'disabled'}), outcomes.consumerControlled({name: 'a', state: 'finished'}),
        outcomes.consumerControlled({name: 'a', state: 'active', failing_since: null}),
        outcomes.sourceStarted(some({phase: 'stopped'}), 'resumed'), outcomes.sourceStarted(some({code: 'connecting'}), 'added'),
        outcomes.timerState(some({state: 'broken'}), 'resumed'), outcomes.heldRowsReleased(some({state: 'paused'})),
        outcomes.documentsState(some({state: 'broken'}), ''), outcomes.destinationSaved(some({state: 'disabled'}), 'endpoint'),
        outcomes.sought('a', some({to: '9', until: '5', events: 0})), outcomes.replayState('a', some({state: 'filling'})),
        outcomes.leadershipMoved('n2', some({state: 'done', leader: 'n3'})),
        outcomes.sought('a', some({to: '9', warnings: ['it skips']})),
        outcomes.replayState('a', some({state: 'cancelled', warnings: ['it has ended early']})),
    ];
    assert.deepEqual(statements.map(said).filter((text) => text.startsWith('good')), []);
});

it('should count the events that come after a seek, and not only the repeated ones', () => {
    const text = (/** @type {number[]} */ ...[events, again, skipped]) => seekText(some({matching: {events, again, skipped, exact: true}}));
    assert.deepEqual([text(60, 38, 0), text(38, 38, 0), text(22, 0, 0), text(2, 0, 38)], [
        '60 events will be delivered, 38 of them again.', '38 events will be delivered again.', '22 events will be delivered.',
        '38 events will be skipped, and never delivered. 2 events will still come.']);
});

it('should give a number of changed columns as a lower bound unless all were compared', () => {
    const event = some({record: {id: 2, a: 'x'}, changes: {id: 1}, metadata: {key: {id: 2}}});
    assert.match(comparison(event).text, /^At least 1 column changed/);
    assert.match(comparison({...event, changes: {}}, {compared_with: 'nothing'}).text, /^It is not known/);
    assert.equal(comparison(event, {compared_with: 'previous_version', differences: [{column: 'a', old: 'y', new: 'x'}]}).text,
        '2 columns changed.');
});

it('should call a list live only while its source is known to stream', () => {
    const cluster = some({sources: [{name: 'a', code: 'ok'}, {name: 'b', code: 'paused'}, {name: 'c', code: 'slot_missing'}]});
    assert.deepEqual(['a', 'b', 'c', 'd'].map((stream) => notLive(stream, cluster, false)?.word),
        [undefined, 'The source is paused', 'Source: Slot missing', 'Following a stream without a source']);
    assert.deepEqual([notLive('a', undefined, false)?.word, notLive('a', cluster, true)?.word], ['Following the stream', 'Interrupted']);
});
