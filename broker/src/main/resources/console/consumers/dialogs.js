// The dialogs that change a group.
import * as actions from '../api/actions.js';
import {useForm, useQuery, useSettled} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {useTables} from '../events/parts.js';
import {can, seekEffects, seekText} from '../logic/consumers.js';
import {offset, sentence} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {positionForms, zonedTime} from '../logic/position.js';
import {fieldsOf, transformOf} from '../logic/transform.js';
import {actionForm} from '../ui/action.js';
import {Choice, Field, fieldRow, Select} from '../ui/form.js';
import {useGuard} from '../ui/guard.js';
import {component, h} from '../ui/h.js';
import {loaded, notice} from '../ui/layout.js';
import {preferences} from '../ui/preferences.js';
import {prose} from '../ui/text.js';
import {filterFields, FilterTrial, tidy} from './filter.js';
import {useRisks} from './risks.js';
import {TransformFields, TransformTrial} from './transform.js';

/**
 * Events that arrive after the preview are not skipped. No offset may lie beyond the end of a group.
 * @param {Api.Start} to @param {Api.Seek} preview @returns {Api.Start}
 */
const asPreviewed = (to, {to: at, until = at}) => (to === 'latest' && at <= until ? {at: offset(at)} : to);

/** The button works only once the preview of that very position is shown. @type {Component<{group: Api.Group}>} */
export const Seek = component(({group}) => {
    const [{kind, typed, ending}, set] = useForm({kind: 'position', typed: '15m', ending: 'keep'});
    const noEnd = ending === 'remove';
    const {utc} = preferences.get();
    const text = typed.trim();
    const isSettled = useSettled(text) === text;
    const read = useQuery(kind === 'position' && isSettled && text !== '' && queries.position(group.stream, text, utc));
    const to = kind === 'position' ? read.data?.position : /** @type {Api.Start} */ (kind);
    const preview = useQuery(to && actions.seek(group.name, to, {dryRun: true, noEnd}));
    const skips = Boolean(preview.data?.matching?.skipped);
    return actionForm({
        action: to && preview.data && actions.seek(group.name, asPreviewed(to, preview.data), {noEnd}),
        label: skips ? 'Skip the events' : 'Seek',
        look: skips ? 'danger' : 'primary',
        done: (seek) => outcomes.sought(group.name, seek),
    },
    Choice({label: 'Continue from', value: kind, onChange: (value) => set({kind: value}), options: [
        ['position', 'A position', 'An age, a time, an offset or an LSN.'],
        ['earliest', 'The beginning', 'The oldest stored event.'],
        ['latest', 'The end', 'Skips all that waits.'],
    ]}),
    kind === 'position' && Field({label: 'Position', value: typed, onInput: (text) => set({typed: text}), code: true,
        hint: positionForms(utc)}),
    group.until && Select({label: 'End', value: ending, onChange: (value) => set({ending: value}), options: [
        ['keep', `Before offset ${offset(group.until)}`], ['remove', 'No end'],
    ]}),
    read.error && loaded(read, () => null),
    typeof to === 'object' && 'time' in to && h('p.hint', `That is ${zonedTime(to.time, utc)}.`),
    to && loaded(preview, (seek) => notice(skips || seek.warnings ? 'warn' : 'info', h('strong', seekText(seek)),
        seek.warnings?.map((warning) => h('p', prose(sentence(warning)))),
        h('p', seekEffects(group)))));
});

/** @param {string} value @param {(value: string) => void} onInput */
export const maxDeliveriesField = (value, onInput) => Field({
    label: 'Deliveries before a dead letter', value, onInput, pattern: '\\d{1,9}', placeholder: 'No limit',
});

/**
 * Only an expression lets rows leave a filter. A setting that was given is changed but not unset, because the command cannot do that.
 * @param {{filter: Api.Filter, mode: string, removes: string}} fields @param {boolean} isSink @param {(removes: string) => void} onChange
 */
export function removalField({filter, mode, removes}, isSink, onChange) {
    /** @type {[string, string][]} */
    const options = [['', 'A delete if the destination keeps rows'], ['true', 'A delete with its key'], ['false', 'Nothing']];
    const hasDefault = isSink && removes === '';
    return (removes === 'true' || (Boolean(filter.where) && mode !== 'rows')) && Select({
        label: 'When a row stops matching, send', value: hasDefault ? '' : removes || 'false', onChange,
        options: options.slice(hasDefault ? 0 : 1), hint: 'With deletes, a cache or a copy holds the rows that match now.',
    });
}

/** @param {Api.Group} group */
const limitsOf = (group) =>
    ({backoff: group.backoff ?? '', rate: String(group.max_rate ?? ''), inFlight: String(group.max_in_flight ?? '')});

/** @typedef {ReturnType<typeof limitsOf>} Limits */

/** @param {Limits} fields @param {Limits} before */
const changedLimits = (fields, before) => ({
    ...(fields.backoff !== before.backoff && {backoff: fields.backoff || '0s'}),
    ...(fields.rate !== before.rate && {max_rate: Number(fields.rate)}),
    ...(fields.inFlight !== before.inFlight && {max_in_flight: Number(fields.inFlight)}),
});

/** @param {Limits} fields @param {(change: Partial<Limits>) => void} set */
const limitFields = (fields, set) => fieldRow(
    Field({label: 'Backoff', value: fields.backoff, onInput: (backoff) => set({backoff}),
        hint: 'Such as 5s. It doubles with each failure.'}),
    Field({label: 'Messages a second', value: fields.rate, onInput: (rate) => set({rate}), placeholder: 'No limit',
        pattern: '[0-9]+([.][0-9]+)?'}),
    Field({label: 'Limit in flight', value: fields.inFlight, onInput: (inFlight) => set({inFlight}), placeholder: 'No limit',
        pattern: '[0-9]+'}));

/** @typedef {Pick<Api.Group, 'mode' | 'retention'>} Modes */

/** @param {Api.Group} group @param {Modes} fields @param {(change: Partial<Modes>) => void} set */
const modeFields = (group, fields, set) => (can(group, 'rows') || can(group, 'trim')) && fieldRow(
    can(group, 'rows') && Select({label: 'Gets', value: fields.mode, onChange: (mode) => set({mode}),
        options: [['changes', 'Every change'], ['rows', 'The newest versions, and no deletes']]}),
    can(group, 'trim') && Select({label: 'Retention', value: fields.retention, onChange: (retention) => set({retention}),
        options: [['trim', 'Limits of time and size do not wait'], ['hold', 'Keeps its events']]}));

/** @param {Api.Group} group @param {string} value @param {(ordering: string) => void} onChange */
const orderField = (group, value, onChange) => group.ordering === 'none' && can(group, 'replay') && Select({
    label: 'Order', value, onChange, options: [['none', 'Any order'], ['key', 'In order for each row']],
    hint: 'It keeps its messages when you switch on the order. You cannot switch it off again.',
});

/** @param {Api.Group} group @param {Api.Filter} filter the new one */
const filterEffects = (group, filter) => [
    tidy(group.filter).tables && !filter.tables && notice('warn', `No table is ticked, so this change lets ${group.name} get all tables.`),
    h('p.hint', 'A new filter applies to unread events, and drops the waiting messages that it excludes. For older events, seek back.',
        group.delivery === 'sink' && ' A sink that keeps rows reads its tables again when the condition on them changes.'),
];

/** @param {Api.Group} group */
const settingsOf = (group) => ({
    filter: group.filter, mode: group.mode, retention: group.retention, timeout: group.visibility_timeout,
    most: String(group.max_deliveries || ''), removes: String(group.remove_unmatched ?? ''), ordering: String(group.ordering),
    ...limitsOf(group),
});

/** Sends only what was changed, so that the command shows just that. @type {Component<{group: Api.Group}>} */
export const Settings = component(({group}) => {
    const before = settingsOf(group);
    const [fields, set] = useForm({...before, shape: fieldsOf(group.transform)});
    const published = useTables(group.stream) ?? [];
    const transform = transformOf(fields.shape);
    const isReshaped = JSON.stringify(transform) !== JSON.stringify(transformOf(fieldsOf(group.transform)));
    /** @type {Api.Settings} */
    const change = {
        ...(JSON.stringify(tidy(fields.filter)) !== JSON.stringify(tidy(before.filter)) && {filter: tidy(fields.filter)}),
        ...(fields.mode !== before.mode && {mode: fields.mode}),
        ...(fields.retention !== before.retention && {retention: fields.retention}),
        ...(fields.timeout !== before.timeout && {visibility_timeout: fields.timeout}),
        ...(fields.most !== before.most && {max_deliveries: Number(fields.most)}),
        ...(fields.removes !== before.removes && {remove_unmatched: fields.removes === 'true'}),
        ...(fields.ordering !== before.ordering && {ordering: /** @type {const} */ ('key')}),
        ...changedLimits(fields, before),
        ...(isReshaped && {transform: transform ?? null}),
    };
    const {accepting, failure} = useRisks(group.stream, group.accept ?? []);
    const action = Object.keys(change).length > 0 ? accepting(actions.updateGroup(group, change)) : undefined;
    const guard = useGuard(queries.group(group.name), group);
    return actionForm({action, failure, guard, label: 'Save', done: ({name}) => `The settings of ${name} are saved.`},
        can(group, 'dead_letters') && fieldRow(
            can(group, 'receive') && Field({label: 'Visibility timeout', value: fields.timeout, onInput: (timeout) => set({timeout})}),
            maxDeliveriesField(fields.most, (most) => set({most}))),
        can(group, 'lease') && limitFields(fields, set),
        !group.queue && [
            modeFields(group, fields, set),
            orderField(group, fields.ordering, (ordering) => set({ordering})),
            can(group, 'filter') && [
                filterFields(group.stream, published, fields.filter, (filter) => set({filter}),
                    {sendsOut: group.delivery === 'sink' || group.delivery === 'webhook'}),
                removalField(fields, group.delivery === 'sink', (removes) => set({removes})),
            ],
            change.filter && filterEffects(group, change.filter),
            (change.filter ?? change.mode) && FilterTrial({stream: group.stream, filter: fields.filter, settings: {mode: fields.mode}}),
            can(group, 'hide_columns') && TransformFields({stream: group.stream, fields: fields.shape, reshapes: can(group, 'reshape'),
                onChange: (shape) => set({shape})}),
            change.transform && TransformTrial({stream: group.stream, filter: fields.filter, transform: change.transform}),
        ]);
});
