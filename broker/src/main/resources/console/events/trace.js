// What became of an event in each group.
import {useForm, useQuery, useSettled} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {href} from '../logic/address.js';
import {fateStatus, messageStatus} from '../logic/consumers.js';
import {count, counted, offset} from '../logic/format.js';
import {button} from '../ui/button.js';
import {Field, fieldRow, Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded} from '../ui/layout.js';
import {badge, isolated, mono, nameLink, prose, Time} from '../ui/text.js';
import {eventLink} from './parts.js';

const LISTED = 10;

/** The leader looks at every group for a trace, so with more than these the page asks less often. */
const MANY = 500;

/** @param {string} stream @param {Api.Message} blocker */
export const blockedBy = (stream, blocker) => ['It waits for event ', eventLink(stream, blocker.offset),
    `, which is ${messageStatus(blocker.state ?? '').word.toLowerCase()} after ${deliveries(blocker.delivery_count ?? 0)}.`];

/** @param {number} number */
export const deliveries = (number) => `${count(number)} ${number === 1 ? 'delivery' : 'deliveries'}`;

/** @param {string} stream @param {Api.Fate} fate */
function explanation(stream, fate) {
    const {mismatch, blocked_by: blocker, last_error: error, filter_error: filterError} = fate;
    return [
        h('p.muted', mismatch ? prose(mismatch.detail) : blocker ? blockedBy(stream, blocker) : fateStatus(fate).meaning),
        mismatch?.condition && !mismatch.detail.includes(mismatch.condition) && h('p.hint', 'This is false: ', mono(mismatch.condition)),
        Boolean(fate.delivery_count) && h('p.hint', `${deliveries(fate.delivery_count ?? 0)}, the last at `,
            Time({at: fate.last_delivered_at}), fate.ends_at && ['; this state ends ', Time({at: fate.ends_at, ago: true})]),
        error && h('p.hint', 'Last error: ', isolated(error)),
        filterError && h('p.hint', 'The filter failed, so the event becomes a dead letter: ', isolated(filterError)),
    ];
}

/** @param {string} stream @param {Api.Fate[]} fates */
const fateList = (stream, fates) => h('ul.fates', fates.map((fate) => h('li', {key: fate.group},
    h('div',
        nameLink(href(['consumers', fate.group], {tab: fate.state === 'dead' ? 'dead-letters' : undefined}), fate.group),
        badge(fateStatus(fate))),
    explanation(stream, fate))));

/** A count includes the groups that may have discarded the event. @param {string} state */
const stateWord = (state) => (state === 'settled' ? 'Finished' : messageStatus(state).word);

/** @param {Api.Trace | undefined} trace */
const groupsIn = (trace) => Object.values(trace?.counts ?? {}).reduce((sum, number) => sum + number, 0);

/** @type {Component<{stream: string, event: string}>} */
export const Trace = component(({stream, event}) => {
    const [{search, state, after}, set] = useForm({search: '', state: '', after: ''});
    const query = queries.trace(stream, event, {search: useSettled(search), state, after, limit: LISTED});
    const trace = useQuery(query, {everyMillis: (data) => (groupsIn(data) > MANY ? 60_000 : 5000), keep: true});
    return card({title: 'What became of it', lead: `Event ${offset(event)} in each group of its stream.`}, loaded(trace, (data) => {
        const counts = Object.entries(data.counts ?? {});
        const all = groupsIn(data);
        const hasFields = all > LISTED || search !== '' || state !== '';
        return [
            hasFields && fieldRow(
                Field({label: 'Group', type: 'search', value: search, onInput: (text) => set({search: text, after: ''})}),
                Select({label: 'State', value: state, onChange: (word) => set({state: word, after: ''}), options: [
                    ['', `All ${counted(all, 'group')}`],
                    ...counts.map(([word, number]) =>
                        /** @type {[string, string]} */ ([word, `${stateWord(word)}: ${count(number)}`])),
                ]})),
            all > MANY && h('p.hint', 'With this many groups the list is read once a minute. Search for one to follow it closely.'),
            data.groups.length > 0 ? fateList(stream, data.groups) : hasFields
                ? empty('consumer', 'No group matches', 'Try another name or state.')
                : empty('consumer', 'This stream has no group', 'One that starts with the stored events gets this event too.'),
            Boolean(after || data.next) && h('div.actions',
                after && button({label: 'First', small: true, onClick: () => set({after: ''})}),
                data.next && button({label: 'Next', small: true, onClick: () => set({after: data.next ?? ''})})),
        ];
    }));
});
