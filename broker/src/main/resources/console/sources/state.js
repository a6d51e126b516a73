// How a source is doing.
import * as actions from '../api/actions.js';
import {bytes, seconds, sentence, UNKNOWN} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {confirmButton} from '../ui/action.js';
import {h} from '../ui/h.js';
import {meter, notice} from '../ui/layout.js';
import {prose} from '../ui/text.js';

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

/** @param {string} name @param {string} [refusal] */
const waysOn = (name, refusal) => h('div.actions',
    confirmButton({label: 'Resync', look: 'primary', refusal}, {
        question: `Continue ${name}, and send all rows to every consumer?`,
        consequence: 'The missing changes stay lost. Every group, webhook and sink gets all rows of its tables again, so that the '
            + 'last event of each is its present state. Rows that were deleted within the gap are not reported. '
            + 'If only some consumers need the rows, accept the gap instead, and start backfills for those.',
        action: actions.resyncForAll(name), done: (result) => outcomes.gapAccepted(name, result),
    }),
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
