// The destination of a sink: its fields, a test of the connection, and its card.
import {useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {useRisks} from '../consumers/risks.js';
import {duration, offset, sentence} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {changesOf, textOf, titleOf} from '../logic/sinks.js';
import {actionForm, confirmButton, dialogButton} from '../ui/action.js';
import {checkbox, Field, Select, TextArea} from '../ui/form.js';
import {useGuard} from '../ui/guard.js';
import {component, h} from '../ui/h.js';
import {card, disclosure, facts, loaded} from '../ui/layout.js';
import {mono, prose, Time} from '../ui/text.js';
import {ConnectionTest} from './connection-test.js';
import {HINTS} from './hints.js';

/** @typedef {import('../logic/sinks.js').SinkFields} Fields */

/** @param {Api.SinkTypes} all @param {string} type */
export const typeOf = (all, type) => all.types.find(({name}) => name === type);

/** @param {Api.SinkTypes} all @param {string} type */
export function definitionsOf(all, type) {
    const {settings = [], shared_settings: shared} = typeOf(all, type) ?? {};
    return [...settings, ...all.settings.filter(({name}) => shared?.includes(name) ?? !settings.some((own) => own.name === name))];
}

/** @param {Api.SinkSetting} setting @param {string} value @param {(text: string) => void} onInput @param {boolean} isStored */
function field(setting, value, onInput, isStored) {
    const label = titleOf(setting.name);
    const hint = prose(HINTS[setting.name] ?? setting.description);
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

/** Most sinks that have one of these settings need it, although none is required. */
const USUAL = ['mirror', 'create_tables', 'create_topics', 'skip_triggers', 'tls', 'sasl', 'user', 'access_key_id', 'exchange', 'queue'];

/** Where to connect and as whom, and what most sinks need. @param {Api.SinkSetting} setting */
export const isAlwaysShown = ({name, kind, required, secret}) => required || USUAL.includes(name) || (secret && kind !== 'pem');

/**
 * @param {Api.SinkSetting[]} definitions @param {Fields} fields @param {(fields: Fields) => void} onChange
 * @param {Api.SinkSettings} [stored] @param {(setting: Api.SinkSetting) => boolean} [isBasic] the others are folded away
 */
export function sinkFields(definitions, fields, onChange, stored = {}, isBasic = isAlwaysShown) {
    const view = (/** @type {Api.SinkSetting} */ setting) => h('div', {key: setting.name}, field(setting,
        fields[setting.name] ?? textOf(setting, stored[setting.name]), (text) => onChange({...fields, [setting.name]: text}),
        stored[setting.name] != null));
    return [definitions.filter(isBasic).map(view), disclosure('More settings', definitions.filter((one) => !isBasic(one)).map(view))];
}

/** @param {string[] | undefined} warnings those that the setting ends have its name */
const proposesSkipping = (warnings) => warnings?.some((text) => text.includes('skip_triggers')) ?? false;

/** @param {Api.Action<Api.TestResult>} action @param {Child} [skipTriggers] the button that sets it, for a test that proposes it */
export const sinkTest = (action, skipTriggers) => ConnectionTest({action, label: 'Test the connection',
    describe: ({ok, failure, took, warnings}) => h('div.stack.close',
        h('p', ok ? `The destination answered after ${duration(took)}, and accepts the settings.` : prose(sentence(failure ?? ''))),
        warnings?.map((text) => h('p', prose(sentence(text)))),
        proposesSkipping(warnings) && h('div.actions', skipTriggers))});

/** @param {string} name */
const skipTriggersOf = (name) => confirmButton({label: 'Set skip_triggers', about: `of ${name}`, small: true}, {
    question: `Let ${name} write without triggers?`,
    consequence: 'The destination then fires no triggers and checks no foreign keys for these rows, as with a subscription.',
    action: actions.updateSink(name, {skip_triggers: true}, []), done: (sink) => outcomes.destinationSaved(sink, 'setting skip_triggers'),
});

/** @type {Component<{sink: Api.Sink}>} */
const Edit = component(({sink}) => {
    const {name, type, settings, stream, accept} = sink;
    const guard = useGuard(queries.sink(name), sink, (stored) => ({...stored.settings, accept: stored.accept}));
    const {accepting, failure} = useRisks(stream, accept);
    const [fields, setFields] = useState(/** @type {Fields} */ ({}));
    return loaded(useQuery(queries.sinkTypes()), (all) => {
        const definitions = definitionsOf(all, type);
        const changes = changesOf(definitions, fields, settings);
        const action = Object.keys(changes).length > 0 ? accepting(actions.updateSink(name, changes, definitions)) : undefined;
        return actionForm({action, failure, guard, label: 'Save', done: (saved) => outcomes.destinationSaved(saved, 'destination')},
            sinkFields(definitions, fields, setFields, settings));
    });
});

/** @param {string} name */
export const acceptDifferences = (name) => confirmButton({label: 'Accept as it is', about: `at ${name}`, small: true}, {
    question: `Accept that the destination of ${name} differs from its source?`,
    consequence: 'This ends the alert and repairs nothing.',
    action: actions.acceptSinkGap(name), done: (sink) => `The destination of ${sink.name} is accepted as it is.`,
});

/** @param {string} name @param {string} at the offset @param {'event' | 'transaction'} what */
const skip = (name, at, what) => confirmButton({label: `Skip the ${what}`, about: `of ${name}`, small: true}, {
    question: `Skip the ${what} at offset ${offset(at)}?`,
    consequence: 'The destination does not get it. If you remove the cause there instead, the sink goes on by itself.',
    action: actions.skipSinkEvent(name, at, what === 'transaction'),
    done: ({skipped}) => `The ${what} at offset ${offset(skipped.offset)} is skipped.`,
});

/** @param {Api.Sink} sink */
export const skipButtons = ({name, held}) => held && [skip(name, held.offset, 'event'), skip(name, held.offset, 'transaction')];

/** @param {NonNullable<Api.Sink['held']>} held */
const heldEvent = ({offset: at, action, table, key}) => [`offset ${offset(at)}: `, mono([action, table, key].filter(Boolean).join(' '))];

/** @param {Api.Sink} sink @param {{label: string, about: string}} words */
export const editSink = (sink, words) => dialogButton({...words, small: true}, `Destination of ${sink.name}`, Edit({sink}));

/** @param {Api.Sink} sink */
export const sinkCard = (sink) => card({title: 'Destination', actions: editSink(sink, {label: 'Edit', about: 'the destination'})}, facts([
    ['Type', titleOf(sink.type)],
    ['Address', mono(sink.destination)],
    sink.failing_since !== null && ['Failing since', Time({at: sink.failing_since})],
    sink.held !== undefined && ['Held at', heldEvent(sink.held)],
    sink.gap !== null && ['Gap', `at offset ${offset(sink.gap.offset)}`],
    proposesSkipping(sink.warnings) && ['Triggers', h('div.actions', 'They fire.', skipTriggersOf(sink.name))],
]), sinkTest(actions.testSink(sink.name), skipTriggersOf(sink.name)));
