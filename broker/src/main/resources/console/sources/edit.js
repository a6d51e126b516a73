// The dialog that changes a source. It sends only what was changed, and the rest stays.
import * as actions from '../api/actions.js';
import {useForm} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {actionForm} from '../ui/action.js';
import {Field, fieldRow, Select} from '../ui/form.js';
import {useGuard} from '../ui/guard.js';
import {component} from '../ui/h.js';
import {notice} from '../ui/layout.js';
import {toast} from '../ui/toasts.js';

/** @type {Component<{source: Api.Source}>} */
export const Edit = component(({source}) => {
    const before = {url: source.url ?? '', password: '', numeric: source.numeric ?? 'string', bigint: source.bigint ?? 'number'};
    const [fields, set] = useForm(before);
    const changed = /** @type {(keyof typeof before)[]} */ (Object.keys(before)).filter((name) => fields[name] !== before[name]);
    const change = Object.fromEntries(changed.map((name) => [name, fields[name]]));
    const guard = useGuard(queries.source(source.name), source);
    return actionForm({
        action: changed.length > 0 ? actions.updateSource(source.name, change) : undefined, label: 'Save', guard,
        done: ({name}) => `The source ${name} is saved.`, next: ({warnings = []}) => warnings.forEach((text) => toast('info', text)),
    },
    Field({label: 'Connection string', value: fields.url, onInput: (url) => set({url}), required: true, code: true,
        hint: 'It must lead to the database that has the slot. Penstock checks it before it saves anything.'}),
    Field({label: 'Password', type: 'password', value: fields.password, onInput: (password) => set({password}), placeholder: 'Unchanged',
        hint: source.password_file && `A password that you type here replaces the file ${source.password_file}.`}),
    fieldRow(
        Select({label: 'Values of bigint', value: fields.bigint, onChange: (bigint) => set({bigint}),
            options: [['safe', 'Strings if beyond 2^53'], ['text', 'Strings'], ['number', 'Numbers']],
            hint: 'JavaScript rounds numbers beyond 2^53.'}),
        Select({label: 'Values of numeric', value: fields.numeric, onChange: (numeric) => set({numeric}),
            options: [['string', 'Strings'], ['number', 'Numbers']], hint: 'A string keeps every digit in every parser.'})),
    (change.bigint ?? change.numeric) && notice('warn', 'Stored events keep their format, so your programs must be able to read both.'));
});
