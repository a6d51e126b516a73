// The messages that failed too often, with their payload and last error.
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import {send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {cutNotice, Download, record} from '../events/parts.js';
import {deliveries} from '../events/trace.js';
import {href} from '../logic/address.js';
import {differencesOf} from '../logic/events.js';
import {counted, offset} from '../logic/format.js';
import {actionButton, confirmButton} from '../ui/action.js';
import {button} from '../ui/button.js';
import {component, h} from '../ui/h.js';
import {card, empty, facts, loaded} from '../ui/layout.js';
import {pager, table} from '../ui/table.js';
import {isolated, muted, Time} from '../ui/text.js';
import {lastError, subject} from './messages.js';

/** One request handles a limited number. @param {string} group @param {{redriven: number, next: string | null}} first */
async function redriveRest(group, first) {
    let {redriven: sum, next} = first;
    while (next !== null) {
        const page = await send(actions.redrive(group, undefined, next));
        sum += page.redriven;
        next = page.next;
    }
    return `${counted(sum, 'dead letter')} went back to ${group}.`;
}

/** @param {string} group @param {{dropped: number, next: string | null}} first */
async function dropRest(group, first) {
    let {dropped: sum, next} = first;
    while (next !== null) {
        const page = await send(actions.dropDeadLetters(group));
        sum += page.dropped;
        next = page.next;
    }
    return `${counted(sum, 'dead letter')} of ${group} dropped.`;
}

/** @param {Api.Group} group */
const buttonsForAll = ({name, dead_letters: number = 0}) => [
    confirmButton({label: 'Redrive all', small: true}, {
        question: `Redrive ${counted(number, 'dead letter')} of ${name}?`,
        consequence: 'They are delivered again. Fix the cause of their failure first, or they come back here.',
        action: actions.redrive(name), done: (first) => redriveRest(name, first),
    }),
    confirmButton({label: 'Drop all', small: true, look: 'danger'}, {
        question: `Drop ${counted(number, 'dead letter')} of ${name}?`,
        consequence: 'They are deleted with their payloads and errors, and cannot be redriven. This cannot be undone.',
        action: actions.dropDeadLetters(name), done: (first) => dropRest(name, first),
    }),
];

/** @param {string} group @param {Api.DeadLetter} letter */
function buttons(group, {dead_letter: number, offset: at}) {
    const about = `event ${offset(at)}`;
    return [
        actionButton({label: 'Redrive', about, small: true}, actions.redrive(group, number),
            ({redriven}) => `Event ${offset(at)} ${redriven > 0 ? `went back to ${group}` : 'is no dead letter any more'}.`),
        confirmButton({label: 'Drop', about, small: true, look: 'danger'}, {
            question: `Drop the dead letter of ${about} in ${group}?`,
            consequence: 'It is deleted with its payload and error, and cannot be redriven. This cannot be undone.',
            action: actions.dropDeadLetters(group, number), done: () => `The dead letter of ${about} is dropped.`,
        }),
    ];
}

/**
 * A dead letter keeps its own copy of the event, which retention does not delete.
 * @type {Component<{group: string, number: string, back: string}>}
 */
const Letter = component(({group, number, back}) => {
    const state = useQuery(queries.deadLetter(group, number, queries.PAGE_PREVIEW));
    const save = Download({whole: queries.deadLetter(group, number), name: `${group}-dead-letter-${number}.json`});
    const head = [button({label: 'All dead letters', small: true, href: back}), state.data && buttons(group, state.data)];
    if (state.error?.status === 404) {
        // The link stays in the header, because it would lose the focus if it moved.
        return card({title: `Dead letter ${number}`, actions: head},
            empty('good', 'This dead letter is gone', 'It was redriven or dropped.'));
    }
    return card({title: `Dead letter ${number}`, actions: head}, loaded(state, (letter) => [
        facts([
            ['Last error', letter.last_error ? h('pre', isolated(letter.last_error)) : muted(letter.event ? 'none was given' : 'withheld')],
            letter.reason !== undefined && ['Reason', isolated(letter.reason)],
            ['Failed', [Time({at: letter.died_at}), `, after ${deliveries(letter.delivery_count ?? 0)}`]],
            ['Event', isolated(`${letter.action} of ${letter.table ?? 'no table'} at offset ${offset(letter.offset)}`)],
        ]),
        letter.event ? [cutNotice(letter.event, save), record(letter.event, differencesOf(letter.event))]
            : muted('Your key cannot see the contents of rows.'),
    ]));
});

/** @type {Component<{route: Route, group: Api.Group}>} */
export const DeadLetters = component(({route, group}) => {
    const {from, letter: chosen} = route.query;
    const state = useQuery(!chosen && queries.deadLetters(group.name, from), {everyMillis: 5000});
    const at = (/** @type {QueryValues} */ change) => href(route.segments, {tab: 'dead-letters', ...change});
    if (chosen) {
        return Letter({group: group.name, number: chosen, back: at({from})});
    }
    return card({flush: true}, loaded(state, ({dead_letters: letters, next}) => (letters.length === 0 && !from
        ? empty('good', 'There are no dead letters', group.max_deliveries > 0
            ? `A message that fails on delivery ${group.max_deliveries} is kept here, until you redrive or drop it.`
            : 'This group retries without a limit. Set one in its settings, and messages that keep failing are kept here.')
        : [
            h('div.list-head', muted('Newest first'), h('div.actions', buttonsForAll(group))),
            table('Dead letters', letters, (letter) => letter.dead_letter, [
                {title: 'Event', kind: 'wide', cell: (letter) => subject(group.stream, letter)},
                {title: 'Last error', cell: (letter) => lastError(letter) || muted(isolated(letter.reason ?? 'withheld'))},
                {title: 'Failed', cell: (letter) => [Time({at: letter.died_at}), h('span.hint', deliveries(letter.delivery_count ?? 0))]},
                {title: 'Actions', kind: 'buttons', cell: (letter) => [
                    button({label: 'Show', about: `event ${offset(letter.offset)}`, small: true,
                        href: at({from, letter: offset(letter.dead_letter)})}),
                    buttons(group.name, letter),
                ]},
            ]),
            Boolean(from ?? next) && pager('', from !== undefined && ['Newest', at({})], next !== null && ['Older', at({from: next})]),
        ])));
});
