// The last batches that the leader has sent to a webhook or another sink.
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {href} from '../logic/address.js';
import {bytes, counted, duration, offset, sentence, shortened} from '../logic/format.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded} from '../ui/layout.js';
import {table} from '../ui/table.js';
import {mark, mono, prose, Time} from '../ui/text.js';

/** An archive writes ranges, and lists none of their events. @param {Api.Attempt[]} attempts */
const files = (attempts) => table('Attempts', attempts, ({at, file}) => `${at} ${file?.start}`, [
    {title: 'Begun', cell: ({at}) => Time({at})},
    {title: 'Outcome', cell: ({failure}) => mark(failure ? {tone: 'bad', word: 'Failed'} : {tone: 'good', word: 'Written'})},
    {title: 'Events', cell: ({file}) => file
        && [counted(file.events, 'event'), h('span.hint', `from ${offset(file.start)} until ${offset(file.until)}`)]},
    {title: 'Size', kind: 'number', cell: ({file}) => bytes(file?.bytes)},
    {title: 'Took', kind: 'number', cell: ({took}) => duration(took)},
    {title: 'File', kind: 'wide', cell: ({file, failure}) =>
        (failure ? h('span.error', prose(sentence(failure))) : file && mono(file.name))},
]);

/** @type {Component<{group: Api.Group}>} */
export const Attempts = component(({group}) => {
    const state = useQuery(queries.attempts(group), {everyMillis: 3000});
    return card({flush: true}, loaded(state, ({attempts}) => (attempts.length === 0
        ? empty('arrow', 'The leader has sent nothing yet', 'Its last attempts appear here, with their outcomes.')
        : group.kind === 'archive' ? files(attempts) : table('Attempts', attempts, (attempt) => `${attempt.at} ${attempt.events[0]}`, [
            {title: 'Sent', cell: (attempt) => Time({at: attempt.at})},
            {title: 'Outcome', cell: ({failed, status}) =>
                mark({tone: failed > 0 ? 'bad' : 'good', word: `${failed > 0 ? 'Failed' : 'Accepted'}${status ? `, ${status}` : ''}`})},
            {title: 'Events', cell: ({events}) =>
                h('a', {href: href(['events', group.stream, events[0] ?? ''])}, counted(events.length, 'event'))},
            {title: 'Delivery', kind: 'number', cell: (attempt) => attempt.delivery_count},
            {title: 'Took', kind: 'number', cell: (attempt) => duration(attempt.took)},
            {title: 'Response', kind: 'wide', cell: ({failure, body}) => mono(shortened(failure ?? body ?? '', 200))},
        ]))));
});
