// A group gets a range of events again, beside its live messages.
import {useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useForm, useQuery} from '../api/hooks.js';
import {send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {href} from '../logic/address.js';
import {sectionOf} from '../logic/consumers.js';
import {count, counted, offset, sentence} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {positionForms, zonedTime} from '../logic/position.js';
import {go} from '../shell/router.js';
import {actionForm, confirmButton} from '../ui/action.js';
import {button} from '../ui/button.js';
import {Choice, Field, fieldRow} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, meter, notice, problem} from '../ui/layout.js';
import {preferences} from '../ui/preferences.js';
import {useRunner} from '../ui/runner.js';
import {table} from '../ui/table.js';
import {mark, prose, Time} from '../ui/text.js';
import {useTables} from '../events/parts.js';
import {filterFields, narrowing} from './filter.js';

/** @type {Record<Api.Replay['state'], Status>} */
const STATES = {
    planned: {tone: 'idle', word: 'Planned'},
    filling: {tone: 'info', word: 'Reading the range'},
    running: {tone: 'info', word: 'Running'},
    done: {tone: 'good', word: 'Done'},
    cancelled: {tone: 'idle', word: 'Cancelled'},
    failed: {tone: 'bad', word: 'Failed'},
};

/** @typedef {{from: string, until: string, filter: Api.Filter}} Typed */

/** @typedef {{of: Typed, start: Api.Start, end: Api.Start, plan: Api.Replay}} Planned */

/** An empty end is what is stored now. @param {Api.Group} group @param {Typed} typed @returns {Promise<Planned>} */
async function planOf({name, stream}, typed) {
    const read = async (/** @type {string} */ text) => (await send(queries.position(stream, text, preferences.get().utc))).position;
    const start = await read(typed.from);
    const end = typed.until.trim() === '' ? 'latest' : await read(typed.until);
    return {of: typed, start, end, plan: await send(actions.replay(name, start, end, {dryRun: true, filter: narrowing(typed.filter)}))};
}

/** @param {string} field @param {Api.Start} position */
const understood = (field, position) =>
    typeof position === 'object' && 'time' in position && h('p', `${field} ${zonedTime(position.time, preferences.get().utc)}.`);

/** @param {Planned} planned */
const preview = ({start, end, plan: {events, changed_rows: rows}}) => notice(rows > 0 ? 'warn' : 'info',
    h('strong', `${counted(events, 'event')} will be delivered again.`),
    understood('The range begins at', start), understood('It ends before', end),
    h('p', rows > 0 ? `${counted(rows, 'row')} of this range ${rows === 1 ? 'has' : 'have'} changed since.` : 'Live messages go on.'));

/**
 * A preview reads the whole range, so it waits for its button. The replay gets the offsets that were counted.
 * @type {Component<{group: Api.Group}>}
 */
export const NewReplay = component(({group}) => {
    const [{way, ...typed}, set] = useForm({from: '1h', until: '', way: '', filter: /** @type {Api.Filter} */ ({})});
    const published = useTables(group.stream) ?? [];
    const [last, setLast] = useState(/** @type {Planned | undefined} */ (undefined));
    const {busy, error, run} = useRunner();
    const plan = last?.of.from === typed.from && last.of.until === typed.until && last.of.filter === typed.filter ? last.plan : undefined;
    const hasChanged = Boolean(plan?.changed_rows);
    const changedRows = hasChanged && way ? /** @type {Api.ChangedRows} */ (way) : undefined;
    const look = () => run(async () => setLast(await planOf(group, typed)));
    const onEnter = plan ? undefined : look;
    return actionForm({
        action: plan && (changedRows || !hasChanged)
            ? actions.replay(group.name, {at: offset(plan.start)}, {at: offset(plan.until)}, {changedRows, filter: narrowing(typed.filter)})
            : undefined,
        label: 'Replay', next: () => go(href([sectionOf(group), group.name])),
        done: (replay) => outcomes.replayState(group.name, replay),
    },
    fieldRow(
        Field({label: 'From', value: typed.from, onInput: (from) => set({from}), code: true, onEnter}),
        Field({label: 'Until', value: typed.until, onInput: (until) => set({until}), code: true, placeholder: 'Now', onEnter})),
    h('p.hint', positionForms(preferences.get().utc)),
    filterFields(group.stream, published, typed.filter, (filter) => set({filter})),
    last && plan ? preview(last) : [
        h('div.actions', button({label: 'Preview', busy, refusal: typed.from.trim() ? undefined : 'Enter a position first.',
            onClick: look})),
        problem(error),
    ],
    hasChanged && Choice({label: 'Rows that have changed', value: way, onChange: (value) => set({way: value}), options: [
        ['range_only', 'The range only', 'For a consumer that acts on each event. One that keeps rows would end with old states.'],
        ['to_present', 'Up to the present', 'Also repeats the later changes of these rows, for a consumer that keeps rows.'],
    ]}));
});

/** @param {Api.Replay} replay */
const hasUnacknowledged = ({settled, acknowledged = settled}) => acknowledged < settled;

/** @param {Api.Replay} replay @returns {Status} */
const statusOf = (replay) => (replay.state === 'done' && hasUnacknowledged(replay) ? {tone: 'warn', word: 'Not all acknowledged'}
    : {...STATES[replay.state], ...(replay.state === 'cancelled' && replay.warnings && {tone: 'warn'})});

/** @param {Api.Replay} replay */
function progress(replay) {
    const {state, events, sent, settled, failure, warnings = []} = replay;
    const text = sent > events || (replay.to_present && replay.changed_rows > 0)
        ? `${count(settled)} settled, of ${counted(events, 'event')} and the later changes of their rows`
        : `${count(settled)} of ${counted(events, 'event')} settled`;
    return [
        state !== 'filling' && text,
        hasUnacknowledged(replay) && ` (${count(replay.acknowledged ?? 0)} acknowledged,`
            + ` ${counted(replay.dead_letters ?? 0, 'dead letter')} and ${count(replay.discarded ?? 0)} discarded)`,
        state === 'running' && meter(settled / Math.max(events, sent), 'Progress of the replay'),
        failure && h('span.error', prose(sentence(failure))),
        warnings.map((warning) => h('p', prose(sentence(warning)))),
    ];
}

/** @param {Api.Replay} replay */
const isActive = ({state}) => state === 'filling' || state === 'running';

/** @param {string} group @param {Api.Replay} replay */
const cancelButton = (group, {id = 0}) => confirmButton({label: 'Cancel the replay', small: true, look: 'danger'}, {
    question: `Cancel the replay into ${group}?`,
    consequence: 'The rest of the range is not sent. A consumer that keeps rows can be left with old states of them.',
    action: actions.cancelReplay(group, id), done: (replay) => outcomes.replayState(group, replay),
});

/** Shows nothing for a group that has had no replay. @type {Component<{group: string}>} */
export const Replays = component(({group}) => {
    const replays = useQuery(queries.replays(group), {everyMillis: 2000}).data?.replays ?? [];
    return replays.length > 0 && card({title: 'Replays', flush: true}, table('Replays', replays, ({id}) => String(id), [
        {title: 'Range', cell: ({state, start, until}) => `From ${offset(start)}${state === 'filling' ? '' : ` until ${offset(until)}`}`},
        {title: 'State', cell: (replay) => mark(statusOf(replay))},
        {title: 'Progress', kind: 'wide', cell: progress},
        {title: 'Started', cell: (replay) => Time({at: replay.started_at})},
        {title: 'Actions', kind: 'buttons', cell: (replay) => isActive(replay) && cancelButton(group, replay)},
    ]));
});
