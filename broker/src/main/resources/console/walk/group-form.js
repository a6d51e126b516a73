// What the forms for a consumer group and for a destination have in common.
import {forgetDraft, useDraft} from '../api/drafts.js';
import {send} from '../api/http.js';
import {filterFields, FilterTrial, tidy} from '../consumers/filter.js';
import {useRisks} from '../consumers/risks.js';
import {TransformFields, TransformTrial} from '../consumers/transform.js';
import {useTables} from '../events/parts.js';
import {href} from '../logic/address.js';
import {selectedTables} from '../logic/conditions.js';
import * as outcomes from '../logic/outcomes.js';
import {fieldsOf, transformOf} from '../logic/transform.js';
import {go, visitId} from '../shell/router.js';
import {adminButton, announce} from '../ui/action.js';
import {equivalent} from '../ui/code.js';
import {checkbox, Choice, Field, fieldRow, form, NAME_PATTERN} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card} from '../ui/layout.js';
import {useRunner} from '../ui/runner.js';
import {issued} from './steps.js';

export const DEFAULTS = {
    name: '', filter: /** @type {Api.Filter} */ ({}), mode: 'changes', ordering: 'key', start: 'latest',
    most: '', removes: '', wantsOldValues: false, shape: fieldsOf(),
};

/** @typedef {typeof DEFAULTS} Fields @typedef {(change: Partial<Fields>) => void} Setter */

/**
 * The reader of a timer begins with its stored firings, because a row that has not fired is no work for it.
 * @param {string | undefined} table one that the address names @returns {Fields}
 */
export const firstFields = (table) =>
    (table ? {...DEFAULTS, filter: {tables: [table]}, start: table.startsWith('timers.') ? 'earliest' : 'rows'} : DEFAULTS);

/**
 * The fields of a new group, which Back and a reload keep. The settings of a destination can hold secrets, so of the fields beside those
 * of every group only the named ones are stored.
 * @template {Fields} T
 * @param {T} initial @param {string[]} stored @param {string} [purpose] of a destination, because each has a form of its own
 */
export function useGroupFields(initial, stored, purpose = '') {
    const name = visitId() + purpose;
    const [fields, set] = useDraft(name, initial, (all) => /** @type {Partial<T>} */ (
        Object.fromEntries(Object.entries(all).filter(([field]) => field in DEFAULTS || stored.includes(field)))));
    return /** @type {const} */ ([fields, set, () => forgetDraft(name)]);
}

/** Existing rows have the action read, so a filter that asks for them has to let it pass. @param {Fields} fields */
function filterOf({filter, start, mode}) {
    // The choice of this mode has said that there are no deletes, which the node wants to hear too.
    const given = mode === 'rows' ? {actions: ['insert', 'update', 'read'], ...tidy(filter)} : tidy(filter);
    return start === 'rows' && given.actions ? {...given, actions: [...new Set([...given.actions, 'read'])]} : given;
}

/**
 * Defaults are left out, so that the command is as short as one that a person would type.
 * @param {string} stream @param {Fields} fields
 */
export function consumerOf(stream, fields) {
    const {name, mode, ordering, start, most, removes} = fields;
    return {
        name: name || 'NAME', stream, filter: filterOf(fields), mode: mode === 'rows' ? mode : undefined,
        ordering: ordering === 'key' ? undefined : ordering, transform: transformOf(fields.shape),
        start: start === 'earliest' ? start : undefined, paced_backfill: start === 'rows' || undefined,
        max_deliveries: Number(most) || undefined, remove_unmatched: removes === '' ? undefined : removes === 'true',
    };
}

/** @param {Fields} fields @param {Setter} set */
export const startChoice = ({start}, set) => Choice({label: 'Begin with', value: start, onChange: (value) => set({start: value}), options: [
    ['latest', 'New changes', 'Only what happens from now on.'],
    ['rows', 'Existing rows', 'Each row of its tables, and new changes.'],
    ['earliest', 'Stored events', 'All that the stream has kept.'],
]});

/** @param {Fields} fields @param {Setter} set */
export const behaviour = (fields, set) => card({title: 'How it gets them'},
    startChoice(fields, set),
    Choice({label: 'If a row changes several times', value: fields.mode, options: [
        ['changes', 'Every change', 'For audits, mails and workflows.'],
        ['rows', 'The newest version', 'Skips older versions that still wait. It gets no deletes and no truncates.'],
    ], onChange: (value) => set({mode: value, ordering: value === 'rows' ? 'key' : fields.ordering})}),
    fields.mode !== 'rows' && Choice({label: 'Order', value: fields.ordering, onChange: (value) => set({ordering: value}), options: [
        ['key', 'In order for each row', 'A change waits until the earlier ones of its row are acknowledged.'],
        ['none', 'Any order', 'An old state of a row can come after a newer one.'],
    ]}));

/** @param {string} stream @param {Fields} fields @param {Setter} set @param {import('../consumers/transform.js').Offer} [offer] */
export function shape(stream, fields, set, offer) {
    const transform = transformOf(fields.shape);
    return card({title: 'In which shape'},
        TransformFields({stream, fields: fields.shape, ...offer, onChange: (changed) => set({shape: changed})}),
        transform && TransformTrial({stream, filter: filterOf(fields), transform}));
}

/** @param {Api.Table[]} tables */
const lackingOldValues = (tables) => tables.filter((table) => table.replica_identity !== 'full').map(({name}) => name);

/** @type {Component<{stream: string, fields: Fields, set: Setter}>} */
export const OldValues = component(({stream, fields, set}) => {
    const selected = selectedTables(useTables(stream) ?? [], fields.filter.tables);
    return checkbox('It needs old values', fields.wantsOldValues, (wantsOldValues) => set({wantsOldValues}),
        selected.length > 0 && lackingOldValues(selected).length === 0 ? 'The updates and deletes of these tables have them.'
            : 'Without them, an update does not say what has changed, and a delete has only the key.');
});

/**
 * The name, the filter with its trial, the cards that are its children, and the button. `more` stands below the filter.
 * Actions apply only if it `getsEvents`, and not rows.
 * @type {Component<{stream: string, choice: Child, fields: Fields, set: Setter, more?: Child, getsEvents: boolean,
 *     action: Api.Action<Api.Created<{name: string, secret?: string}>>, label: string, refusal?: string, next?: string,
 *     sendsOut?: boolean, onCreated: () => void}>}
 */
export const GroupForm = component((props) => {
    const {stream, choice, fields, set, more, getsEvents, sendsOut = false, label, refusal, next = 'try', children} = props;
    const {accepting, failure} = useRisks(stream);
    const action = accepting(props.action);
    const published = useTables(stream) ?? [];
    const lacking = lackingOldValues(selectedTables(published, fields.filter.tables));
    const {busy, error, run} = useRunner();
    async function create() {
        const consumer = await send(action);
        props.onCreated();
        issued.set({consumer: consumer.name, secret: consumer.secret});
        announce(action, outcomes.created(consumer));
        go(href([next, fields.name]));
    }
    return form(() => run(create), h('div.with-aside',
        card({title: 'What it gets'},
            fieldRow(Field({label: 'Name', value: fields.name, onInput: (name) => set({name}), required: true, pattern: NAME_PATTERN,
                placeholder: 'billing', hint: 'Letters, digits, - and _.'}), choice),
            filterFields(stream, published, fields.filter, (filter) => set({filter}), {hasActions: getsEvents, sendsOut, isNew: true}),
            more),
        h('aside', {'aria-label': 'Trial of the filter'}, h('div.sticky', {tabIndex: 0},
            card({title: 'Your filter on real events'}, FilterTrial({stream, filter: filterOf(fields),
                settings: fields.mode === 'rows' ? {mode: 'rows'} : {},
                more: {needs_full_identity: fields.wantsOldValues ? lacking : []}})))),
        children,
        card({}, equivalent(action), failure(error),
            h('div.actions', adminButton({label, look: 'primary', icon: 'arrow', busy, refusal})))));
});
