// The fields of a filter, which is tried on the newest events while somebody types.
import {useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useQuery, useSettled} from '../api/hooks.js';
import {actionTag, gist, rowName, useTableNames} from '../events/parts.js';
import {ACTIONS} from '../logic/events.js';
import {count, counted} from '../logic/format.js';
import {checkbox, Field, fieldset, toggled} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {loaded, meter, notice} from '../ui/layout.js';
import {isolated, mono, prose} from '../ui/text.js';

const TABLES_SHOWN = 24;
const MATCHES_SHOWN = 5;

/** An empty list would select nothing, so it is left out. @param {Api.Filter} filter @returns {Api.Filter} */
export const tidy = ({tables, actions: chosen, where}) =>
    ({tables: tables?.length ? tables : undefined, actions: chosen?.length ? chosen : undefined, where: where?.trim() || undefined});

/** @type {Component<{stream: string, chosen: string[], onChange: (tables: string[]) => void}>} */
const Tables = component(({stream, chosen, onChange}) => {
    const [search, setSearch] = useState('');
    const [first] = useState(chosen);
    const all = [...new Set([...first, ...useTableNames(stream) ?? [], ...chosen])];
    const found = all.filter((name) => name.toLowerCase().includes(search.trim().toLowerCase()));
    const typed = /^\S+\.\S+$/.test(search.trim()) && found.length === 0 ? [search.trim()] : [];
    const shown = [...new Set([...found.slice(0, TABLES_SHOWN), ...typed, ...chosen])];
    return fieldset('Tables',
        h('div.unlabelled', Field({label: 'Search the tables', type: 'search', value: search, onInput: setSearch,
            placeholder: 'Search, or type a pattern such as tenant_*.orders'})),
        h('div.checks', shown.map((name) => h('div', {key: name},
            checkbox(isolated(name), chosen.includes(name), (checked) => onChange(toggled(chosen, name, checked)))))),
        h('p.hint', found.length > TABLES_SHOWN && `Search to see the other ${count(found.length - TABLES_SHOWN)}. `,
            'If you tick none, it gets all tables, including those that you publish later.'));
});

/** @param {string} stream @param {Api.Filter} filter @param {(filter: Api.Filter) => void} onChange */
export function filterFields(stream, filter, onChange) {
    const chosen = filter.actions ?? [];
    return [
        Tables({stream, chosen: filter.tables ?? [], onChange: (tables) => onChange({...filter, tables}), key: stream}),
        fieldset('Actions',
            h('div.actions', [...new Set([...ACTIONS, ...chosen])].map((action) =>
                checkbox(action, chosen.includes(action), (checked) => onChange({...filter, actions: toggled(chosen, action, checked)})))),
            h('p.hint', 'If you tick none, it gets all. Existing rows have the action read.')),
        Field({label: 'Expression', value: filter.where ?? '', onInput: (where) => onChange({...filter, where}), code: true,
            hint: ['It is optional. Examples are ', mono('record.amount > 100'), ' and ', mono('record.status in [\'paid\', \'sent\']'),
                '.']}),
    ];
}

/** @type {Component<{stream: string, filter: Api.Filter}>} */
export const FilterTrial = component(({stream, filter}) => {
    const state = useQuery(actions.testFilter(stream, useSettled(tidy(filter))), {everyMillis: 5000, keep: true});
    return h('div.stack', {'aria-live': 'polite'}, loaded(state, (trial) => {
        const {matched, not_matched: others, failed, complete, warnings = [], matches} = trial;
        const all = matched + others + failed;
        return [
            all === 0
                ? complete && h('p.muted', 'The stream has no events yet. Change a row, and the filter is tried on it.')
                : h('div', h('p', h('strong', `${count(matched)} of ${complete ? 'the newest ' : ''}${counted(all, 'event')}`),
                    matched === 1 ? ' matches.' : ' match.'),
                    meter(matched / all, 'Events that match')),
            !complete && h('p.hint', 'The node ran out of time before it reached the newest events. The page asks again.'),
            failed > 0 && notice('warn', `The expression fails on ${counted(failed, 'event')}, which would be delivered: `,
                isolated(matches.find((match) => match.filter_error)?.filter_error ?? '')),
            warnings.map((warning) => notice('warn', prose(warning))),
            matches.length > 0 && h('ul.matches', {'aria-live': 'off'}, matches.slice(-MATCHES_SHOWN).reverse().map(({event}) =>
                h('li', {key: event.offset}, h('div.actions', actionTag(event.action), rowName(event)), gist(event)))),
        ];
    }));
});
