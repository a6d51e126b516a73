// The offer to let Postgres send the old values of rows. It is no dialog, because it also stands within forms and dialogs.
import {useRef, useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import {send} from '../api/http.js';
import {listed, sentence} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {adminButton, announce, obstacleOf} from '../ui/action.js';
import {button} from '../ui/button.js';
import {Code} from '../ui/code.js';
import {component, h} from '../ui/h.js';
import {loaded, notice, problem} from '../ui/layout.js';
import {useRunner} from '../ui/runner.js';
import {isolated, prose} from '../ui/text.js';
import {script, useOtherRole} from './report.js';

/**
 * The statements with their estimate, and the button that runs them. With `sendsForm` it then sends the form that it stands in.
 * @type {Component<{source: string, tables: string[], onClose?: () => void, sendsForm?: boolean}>}
 */
export const FullIdentity = component(({source, tables, onClose, sendsForm}) => {
    const [roleFields, role] = useOtherRole(() => run(apply));
    const preview = useQuery(actions.setFullIdentity(source, tables, undefined, true));
    const {busy, error, run} = useRunner();
    const element = useRef(/** @type {HTMLDivElement | null} */ (null));
    /** @param {() => boolean} isShown */
    async function apply(isShown) {
        const action = actions.setFullIdentity(source, tables, role);
        const result = await send(action);
        announce(action, outcomes.oldValuesSet(tables, result));
        if (isShown()) {
            onClose?.();
            if (sendsForm) {
                element.current?.closest('form')?.requestSubmit();
            }
        }
    }
    return h('div.stack', {ref: element},
        loaded(preview, ({cost, statements, needs_owner: needsOwner}) => [
            h('p', prose(sentence(cost))), Code({label: 'SQL', text: script(statements)}),
            needsOwner && h('p', 'The role of the source does not own the tables. Run the SQL as their owner, or name that role below.')]),
        roleFields, problem(error),
        h('div.actions', onClose && button({label: 'Leave it', onClick: onClose}),
            button({label: sendsForm ? 'Run the SQL and save' : 'Run the SQL', look: 'primary', busy, refusal: obstacleOf(preview),
                onClick: () => run(apply)})));
});

/** @type {Component<{source: string, tables: string[]}>} */
const Offer = component(({source, tables}) => {
    const [isOpen, setOpen] = useState(false);
    return [
        h('div.actions', adminButton({label: 'Set REPLICA IDENTITY FULL…', small: true, onClick: () => setOpen(!isOpen)})),
        isOpen ? FullIdentity({source, tables, onClose: () => setOpen(false)})
            : h('p', 'It makes Postgres write the whole old row to the WAL at each update and delete.'),
    ];
});

/** Other words at the beginning of a warning can be names. @param {string} word */
const capitalized = (word) => word.charAt(0).toUpperCase() + word.slice(1);

/** Returns what to do about a refusal, its reason, and what else works. @param {Api.RefusedRisk} risk */
export const explained = ({fix, cause, alternative}) =>
    (fix ? [fix, `Reason: ${cause}`, alternative] : [cause, alternative])
        .filter(Boolean).map((text) => (/[.?]$/.test(text) ? text : `${text}.`)).join(' ');

/** The one step that ends a refusal, in its place. @param {string} stream @param {Api.RefusedRisk[]} risks */
export function oldValuesStep(stream, risks) {
    const tables = [...new Set(risks.flatMap((one) => one.needs_full_identity))];
    return notice('warn', h('div.stack.close',
        h('strong', isolated(`Before it is saved, Postgres has to send the old values of ${listed(tables)}.`)),
        risks.map((risk) => h('p', prose(sentence(explained(risk))))),
        FullIdentity({source: stream, tables, sendsForm: true})));
}

/** The warnings about a group, with the offer if old values would help. @param {string} stream @param {...(Api.Warned | undefined)} all */
export function warningsOf(stream, ...all) {
    const warnings = [...new Set(all.flatMap((one) => one?.warnings ?? []))];
    const tables = [...new Set(all.flatMap((one) => one?.needs_full_identity ?? []))];
    return warnings.length + tables.length > 0 && notice('warn', h('div.stack.close',
        tables.length > 0 && h('strong', isolated(`Postgres sends no old values of ${listed(tables)}.`)),
        warnings.map((warning) => h('p', prose(warning.replace(/^(the|there|an?|no) /, capitalized)))),
        tables.length > 0 && Offer({source: stream, tables})));
}
