// The destination of a sink: its fields, a test of the connection, and its card.
import {useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {duration, offset, sentence} from '../logic/format.js';
import {changesOf, textOf, titleOf} from '../logic/sinks.js';
import {actionForm, confirmButton, dialogButton} from '../ui/action.js';
import {checkbox, Field, Select, TextArea} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, disclosure, facts, loaded} from '../ui/layout.js';
import {mono, prose, Time} from '../ui/text.js';
import {ConnectionTest} from './connection-test.js';

/** @typedef {import('../logic/sinks.js').SinkFields} Fields */

/** @param {Api.SinkTypes} all @param {string} type */
export const definitionsOf = ({types, settings}, type) => [...types.find(({name}) => name === type)?.settings ?? [], ...settings]
    .filter((setting, index, all) => all.findIndex(({name}) => name === setting.name) === index);

/** @param {Api.SinkSetting} setting @param {string} value @param {(text: string) => void} onInput @param {boolean} isStored */
function field(setting, value, onInput, isStored) {
    const label = titleOf(setting.name);
    const hint = prose(setting.description);
    const fallback = textOf(setting, setting.default);
    const placeholder = setting.secret && isStored ? 'Unchanged' : fallback;
    switch (setting.kind) {
        case 'flag':
            return checkbox(label, (value || fallback) === 'true', (checked) => onInput(String(checked)), hint);
        case 'word':
            return Select({label, value, onChange: onInput, hint,
                options: [['', fallback ? `Default (${fallback})` : 'None'], ...(setting.words ?? []).map(same)]});
        case 'pem':
            return TextArea({label, value, onInput, hint, placeholder});
        default:
            return Field({label, value, onInput, hint, placeholder, required: setting.required && !isStored,
                type: setting.secret ? 'password' : undefined, code: !setting.secret});
    }
}

/** @param {string} word @returns {[string, string]} */
const same = (word) => [word, word];

/** Where to connect, and as whom. @param {Api.SinkSetting} setting */
const isForLogin = ({name, kind, required, secret}) => required || name === 'user' || (secret && kind !== 'pem');

/**
 * @param {Api.SinkSetting[]} definitions @param {Fields} fields @param {(fields: Fields) => void} onChange
 * @param {Api.SinkSettings} [stored] @param {(setting: Api.SinkSetting) => boolean} [isBasic] the others are folded away
 */
export function sinkFields(definitions, fields, onChange, stored = {}, isBasic = isForLogin) {
    const view = (/** @type {Api.SinkSetting} */ setting) => h('div', {key: setting.name}, field(setting,
        fields[setting.name] ?? textOf(setting, stored[setting.name]), (text) => onChange({...fields, [setting.name]: text}),
        stored[setting.name] != null));
    return [definitions.filter(isBasic).map(view), disclosure('More settings', definitions.filter((one) => !isBasic(one)).map(view))];
}

/** @param {Api.Action<Api.TestResult>} action */
export const sinkTest = (action) => ConnectionTest({action, label: 'Test the connection', describe: ({ok, failure, took}) =>
    (ok ? `The destination answered after ${duration(took)}, and accepts the settings.` : prose(sentence(failure ?? '')))});

/** @type {Component<{sink: Api.Sink}>} */
const Edit = component(({sink: {name, type, settings}}) => {
    const [fields, setFields] = useState(/** @type {Fields} */ ({}));
    return loaded(useQuery(queries.sinkTypes()), (all) => {
        const definitions = definitionsOf(all, type);
        const changes = changesOf(definitions, fields, settings);
        const action = Object.keys(changes).length > 0 ? actions.updateSink(name, changes, definitions) : undefined;
        return actionForm({action, label: 'Save', done: () => 'The destination is saved.'},
            sinkFields(definitions, fields, setFields, settings));
    });
});

/** @param {string} name */
const acceptGap = (name) => confirmButton({label: 'Accept the gap', about: `of ${name}`, small: true}, {
    question: `Accept that the destination of ${name} lacks changes?`,
    consequence: 'This ends the alert and repairs nothing. A backfill brings the current rows, but not the deletes within the gap.',
    action: actions.acceptSinkGap(name), done: () => `The gap of ${name} is accepted.`,
});

/** @param {Api.Sink} sink */
export const sinkCard = (sink) => card({title: 'Destination',
    actions: dialogButton({label: 'Edit', about: 'the destination', small: true}, `Destination of ${sink.name}`, Edit({sink}))},
facts([
    ['Type', titleOf(sink.type)],
    ['Address', mono(sink.destination)],
    sink.failing_since !== null && ['Failing since', Time({at: sink.failing_since})],
    sink.gap !== null && ['Gap', h('div.actions', `at offset ${offset(sink.gap.offset)}`, acceptGap(sink.name))],
]), sinkTest(actions.testSink(sink.name)));
