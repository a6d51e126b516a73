// The offer to let Postgres send the old values of rows. It is no dialog, because it also stands within forms and dialogs.
import {useState} from 'preact/hooks';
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

/** @type {Component<{source: string, tables: string[], onClose: () => void}>} */
export const FullIdentity = component(({source, tables, onClose}) => {
    const [roleFields, role] = useOtherRole(() => run(apply));
    const preview = useQuery(actions.setFullIdentity(source, tables, undefined, true));
    const {busy, error, run} = useRunner();
    /** @param {() => boolean} isShown */
    async function apply(isShown) {
        const action = actions.setFullIdentity(source, tables, role);
        const result = await send(action);
        if (isShown()) {
            onClose();
        }
        announce(action, outcomes.oldValuesSet(tables, result));
    }
    return h('div.stack',
        loaded(preview, ({cost, statements}) => [h('p', prose(sentence(cost))), Code({label: 'SQL', text: script(statements)})]),
        roleFields, problem(error),
        h('div.actions', button({label: 'Leave it', onClick: onClose}),
            button({label: 'Run the SQL', look: 'primary', busy, refusal: obstacleOf(preview), onClick: () => run(apply)})));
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

/** The warnings about a group, with the offer if old values would help. @param {string} stream @param {...(Api.Warned | undefined)} all */
export function warningsOf(stream, ...all) {
    const warnings = [...new Set(all.flatMap((one) => one?.warnings ?? []))];
    const tables = [...new Set(all.flatMap((one) => one?.needs_full_identity ?? []))];
    return warnings.length + tables.length > 0 && notice('warn', h('div.stack.close',
        tables.length > 0 && h('strong', isolated(`Postgres sends no old values of ${listed(tables)}.`)),
        warnings.map((warning) => h('p', prose(warning.replace(/^(the|there|an?|no) /, capitalized)))),
        tables.length > 0 && Offer({source: stream, tables})));
}
