// The fields of a filter, which is tried on the newest events while somebody types.
import {useEffect, useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useQuery, useSettled} from '../api/hooks.js';
import {actionTag, gist, rowName, useDerivedTables, useWholeName} from '../events/parts.js';
import {columnsOf, selectedTables} from '../logic/conditions.js';
import {ACTIONS} from '../logic/events.js';
import {count, counted} from '../logic/format.js';
import {isFound} from '../logic/names.js';
import {warningsOf} from '../sources/old-values.js';
import {checkbox, Field, fieldset, toggled} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {loaded, meter, notice} from '../ui/layout.js';
import {isolated} from '../ui/text.js';
import {Conditions} from './conditions.js';

const TABLES_SHOWN = 24;
const MATCHES_SHOWN = 5;

/** The pattern that selects all tables, also later ones. */
export const ALL_TABLES = '*.*';

/** An empty list would select nothing, so it is left out. @param {Api.Filter} filter @returns {Api.Filter} */
export const tidy = ({tables, actions: chosen, where}) =>
    ({tables: tables?.length ? tables : undefined, actions: chosen?.length ? chosen : undefined, where: where?.trim() || undefined});

/** The filter of a replay or a discard, which is left out if it selects all. @param {Api.Filter} filter */
export const narrowing = (filter) => (Object.values(tidy(filter)).some(Boolean) ? tidy(filter) : undefined);

/**
 * A webhook or a sink `sendsOut` its events, and gets all tables only if somebody says so.
 * @type {Component<{stream: string, names: string[], chosen: string[], sendsOut: boolean, isRequired: boolean,
 *     onChange: (tables: string[]) => void}>}
 */
const Tables = component(({stream, names, chosen, sendsOut, isRequired, onChange}) => {
    const derived = useDerivedTables(stream);
    const [search, setSearch] = useState('');
    const [first] = useState(chosen);
    const all = [...new Set([...first, ...derived, ...names, ...chosen])];
    const found = all.filter((name) => isFound(name, search));
    const whole = useWholeName(stream, found.length === 0 ? search : '').name;
    const typed = whole ? [whole] : [];
    const shown = [...new Set([...found.slice(0, TABLES_SHOWN), ...typed, ...chosen])].filter((name) => !sendsOut || name !== ALL_TABLES);
    const matching = search.trim() ? [...found, ...typed] : [];
    const [only] = matching.length === 1 ? matching : [];
    const isLeftOut = search.trim() !== '' && !matching.some((name) => chosen.includes(name));
    const ifNone = isRequired && chosen.length === 0 ? 'Tick the tables that it is to get.' : undefined;
    // Enter can come before the node has completed the name.
    const [entered, setEntered] = useState('');
    useEffect(() => {
        if (only && entered === search) {
            setEntered('');
            onChange(toggled(chosen, only, true));
        }
    });
    return fieldset('Tables',
        h('div.unlabelled', Field({label: 'Search the tables', type: 'search', value: search, onInput: setSearch,
            onEnter: () => setEntered(search),
            refusal: isLeftOut ? 'Tick a table that this search finds, or empty the field.' : ifNone,
            placeholder: 'Search, or type a pattern such as tenant_*.orders'})),
        h('div.checks', shown.map((name) => h('div', {key: name},
            checkbox(isolated(name), chosen.includes(name), (checked) => onChange(toggled(chosen, name, checked)))))),
        sendsOut && checkbox('All tables, also later ones', chosen.includes(ALL_TABLES),
            (checked) => onChange(toggled(chosen, ALL_TABLES, checked))),
        h('p.hint', found.length > TABLES_SHOWN && `Search to see the other ${count(found.length - TABLES_SHOWN)}. `,
            sendsOut ? 'It sends out the tables that you tick.'
                : 'If you tick none, it gets all tables, including those that you publish later.',
            derived.length > 0 && ' It gets documents and firings only if you tick their table.'));
});

/**
 * @param {string} stream @param {Api.Table[]} published @param {Api.Filter} filter @param {(filter: Api.Filter) => void} onChange
 * @param {{hasActions?: boolean, sendsOut?: boolean, isNew?: boolean}} [consumer]
 */
export function filterFields(stream, published, filter, onChange, {hasActions = true, sendsOut = false, isNew = false} = {}) {
    const chosen = filter.actions ?? [];
    return [
        Tables({stream, names: published.map(({name}) => name), chosen: filter.tables ?? [],
            sendsOut, isRequired: sendsOut && isNew && chosen.join() !== 'message',
            onChange: (tables) => onChange({...filter, tables})}),
        hasActions && fieldset('Actions',
            h('div.actions', [...new Set([...ACTIONS, ...chosen])].map((action) =>
                checkbox(action, chosen.includes(action), (checked) => onChange({...filter, actions: toggled(chosen, action, checked)})))),
            h('p.hint', 'If you tick none, it gets all. Existing rows have the action read.')),
        Conditions({columns: columnsOf(selectedTables(published, filter.tables)), where: filter.where ?? '',
            onChange: (where) => onChange({...filter, where})}),
    ];
}

/**
 * `settings` are those of the group that can need old values, and `more` adds to the warnings of the node.
 * @type {Component<{stream: string, filter: Api.Filter, settings?: Api.Settings, more?: Api.Warned}>}
 */
export const FilterTrial = component(({stream, filter, settings, more}) => {
    const state = useQuery(useSettled(actions.testFilter(stream, tidy(filter), settings)), {everyMillis: 5000, keep: true});
    return h('div.stack', {'aria-live': 'polite'}, warningsOf(stream, state.data, more), loaded(state, (trial) => {
        const {matched, not_matched: others, failed, complete, matches} = trial;
        const all = matched + others + failed;
        return [
            all === 0
                ? complete && h('p.muted', 'The stream has no events yet. Change a row, and the filter is tried on it.')
                : h('div', h('p', h('strong', `${count(matched)} of ${complete ? 'the newest ' : ''}${counted(all, 'event')}`),
                    matched === 1 ? ' matches.' : ' match.'),
                    meter(matched / all, 'Events that match')),
            !complete && h('p.hint', 'The node ran out of time before it reached the newest events. The page asks again.'),
            failed > 0 && notice('warn', `The expression fails on ${counted(failed, 'event')}, which would become dead letters: `,
                isolated(matches.find((match) => match.filter_error)?.filter_error ?? '')),
            matches.length > 0 && h('ul.matches', {'aria-live': 'off'}, matches.slice(-MATCHES_SHOWN).reverse().map(({event}) =>
                h('li', {key: event.offset}, h('div.actions', actionTag(event.action), rowName(event)), gist(event)))),
        ];
    }));
});
