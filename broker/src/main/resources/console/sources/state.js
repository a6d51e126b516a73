// How a source is doing.
import {useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {can} from '../logic/consumers.js';
import {bytes, seconds, sentence, UNKNOWN} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {actionForm, confirmButton, dialogButton} from '../ui/action.js';
import {Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {meter, notice} from '../ui/layout.js';
import {prose} from '../ui/text.js';

const LISTED = 100;

/** @param {Api.Source} source */
export const addressOf = ({host, database}) => (host ? `${host}/${database}` : database);

/** A source that is not connected reports no lag, although it has one. @param {Api.Source} source */
export const lagOf = ({code, lag_seconds: lag, lag_bytes: size}) => (lag == null ? code === 'ok' ? bytes(size) : UNKNOWN : seconds(lag));

/** The retained WAL against the limit at which Postgres gives the slot up. @param {Api.Source} source */
export function walMeter({retained_wal_bytes: retained, wal_limit_bytes: limit}) {
    if (retained == null || limit == null) {
        return undefined;
    }
    return limit < 0 ? 'without a limit' : [`of ${bytes(limit)}`,
        meter(retained / limit, 'Retained WAL', retained * 2 > limit ? 'warn' : 'good')];
}

/** @type {Component<{name: string}>} */
const Resync = component(({name}) => {
    const [group, setGroup] = useState('');
    const readers = useQuery(queries.groups({stream: name, limit: LISTED}));
    const named = (readers.data?.groups ?? []).filter((one) => can(one, 'backfill'))
        .map((one) => /** @type {[string, string]} */ ([one.name, `These sinks and ${one.name}`]));
    return actionForm({
        action: actions.resync(name, group || undefined), label: 'Resync', done: (result) => outcomes.gapAccepted(name, result),
    },
    h('p', 'The missing changes stay lost, and rows that were deleted within the gap are not reported. '
        + 'To send the rows to further consumers, start a backfill for each of them afterwards.'),
    Select({label: 'Who gets the rows', value: group, onChange: setGroup, options: [
        ['', 'The sinks that keep a copy'], ...named, ['*', 'Everybody: all consumers, also later ones, and the readers of the stream'],
    ]}));
});

/** @param {string} name @param {string} [refusal] */
const waysOn = (name, refusal) => h('div.actions',
    dialogButton({label: 'Resync', look: 'primary', refusal}, `Continue ${name}, and send all rows again?`, Resync({name})),
    confirmButton({label: 'Accept the gap', look: 'danger', refusal}, {
        question: `Continue ${name} without the missing changes?`,
        consequence: 'No group ever gets the changes within the gap. Choose this only if none of them needs these.',
        action: actions.acceptGap(name), done: (result) => outcomes.gapAccepted(name, result),
    }));

/** @param {Api.Source} source */
export function trouble({name, state, phase, code, detail, stop_reason: reason}) {
    const cause = detail ?? reason;
    if (phase === 'stopped') {
        return notice('bad', h('strong', 'The stream has a gap, so the source waits for your decision.'),
            cause && h('p', prose(sentence(cause))), waysOn(name, state === 'paused' ? 'Resume the source first.' : undefined));
    }
    return cause && notice(['ok', 'paused'].includes(code) ? 'info' : 'warn', prose(sentence(cause)));
}
