// The doctor's checks of a database, with the SQL for what is missing.
import {useForm} from '../api/hooks.js';
import {ApiError} from '../api/http.js';
import {counted, sentence} from '../logic/format.js';
import {actionForm, dialogButton} from '../ui/action.js';
import {Code} from '../ui/code.js';
import {Field, fieldRow} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {disclosure, notice} from '../ui/layout.js';
import {badge, isolated, mono, prose} from '../ui/text.js';

/** @typedef {{action: (statements: string[], as?: Api.Role) => Api.Action<Api.Report>, onDone: (report: Api.Report) => void}} Fixer */

/** @type {Record<Api.Finding['status'], Status>} */
const STATUSES = {
    fail: {tone: 'bad', word: 'Failed'},
    warn: {tone: 'warn', word: 'Advice'},
    ok: {tone: 'good', word: 'Passed'},
    skipped: {tone: 'idle', word: 'Skipped'},
};

/**
 * The fields for a role with more rights than Penstock's own, and that role once it is named.
 * @param {() => void} [onEnter] for fields within the form of another action
 * @returns {[Child, Api.Role | undefined]}
 */
export function useOtherRole(onEnter) {
    const [role, set] = useForm({user: '', password: ''});
    const fields = disclosure('Run it as another role',
        h('p.hint', 'For example as the owner of the tables. Penstock uses the role for this request only, and does not store it.'),
        fieldRow(
            Field({label: 'Role', value: role.user, onInput: (user) => set({user}), required: role.password !== '', onEnter}),
            Field({label: 'Password of the role', type: 'password', value: role.password, onInput: (password) => set({password}),
                onEnter})));
    return [fields, role.user ? role : undefined];
}

/** @param {string[]} statements */
export const script = (statements) => statements.map((statement) => statement.replace(/;?$/, ';')).join('\n');

/** @type {Component<{fix: NonNullable<Api.Finding['fix']>, fixer: Fixer}>} */
const RunFix = component(({fix, fixer}) => {
    const [roleFields, role] = useOtherRole();
    return actionForm({
        action: fixer.action(fix.sql, role), label: 'Run the SQL', look: fix.safe ? 'primary' : 'danger', next: fixer.onDone,
        done: ({applied = [], refused = []}) => {
            if (refused[0]) {
                throw new ApiError(409, 'SOURCE_CONFLICT', `Postgres refused \`${refused[0].sql}\`: ${refused[0].detail}`);
            }
            return `Penstock ran ${counted(applied.length, 'statement')}.`;
        },
    }, fix.text && h('p', prose(sentence(fix.text))), Code({label: 'SQL', text: script(fix.sql)}),
    !fix.safe && notice('warn', 'This changes more than Penstock’s own objects. Read it before you run it.'), roleFields);
});

/** @param {string} title @param {NonNullable<Api.Finding['fix']>} fix @param {Fixer} fixer */
const fixButton = (title, fix, fixer) => (script(fix.sql).includes('pg_replication_slot_advance')
    ? dialogButton({label: 'Move the slot to the present', look: 'primary'}, 'Give up the changes of the slot?', RunFix({fix, fixer}))
    : dialogButton({label: 'Let Penstock run it', about: `for ${title}`, small: true}, 'Run this in your database?', RunFix({fix, fixer})));

/** @param {Api.Finding[]} findings @param {Fixer} fixer */
const list = (findings, fixer) => h('ul.findings', findings.map(({status, title, found, why, fix}) => h('li',
    badge(STATUSES[status]),
    h('div',
        h('p', h('strong', isolated(title.replace(/^[a-z](?=[a-z]*( |$))/, (first) => first.toUpperCase()))), ': ', prose(found)),
        status !== 'ok' && why && h('p.muted', prose(sentence(why))),
        fix?.text && h('p', prose(sentence(fix.text))),
        fix && fix.sql.length > 0 && Code({label: 'SQL', text: script(fix.sql)}),
        fix?.runnable && h('div.actions', fixButton(title, fix, fixer))))));

/** What is missing comes first; advice and passed checks are folded. @param {Api.Report} report @param {Fixer} fixer */
export function reportView({database, server, findings, notes = []}, fixer) {
    const having = (/** @type {string[]} */ ...statuses) => findings.filter(({status}) => statuses.includes(status));
    const [failed, advice, rest] = [having('fail'), having('warn'), having('ok', 'skipped')];
    const verdict = failed.length > 0 ? `${counted(failed.length, 'thing')} must be fixed first.` : 'The database is ready.';
    return [
        notice(failed.length > 0 ? 'bad' : 'good', h('strong', server ? verdict : 'Penstock cannot connect.'),
            h('p', server && `${server} at `, mono(database)), notes.map((note) => h('p', prose(sentence(note))))),
        failed.length > 0 && list(failed, fixer),
        advice.length > 0 && disclosure(`Show ${counted(advice.length, 'piece')} of advice`, list(advice, fixer)),
        server && rest.length > 0 && disclosure(`Show the other ${counted(rest.length, 'check')}`, list(rest, fixer)),
    ];
}
