// A refusal because of limitations, with the offer to cure them and a checkbox for each that can be accepted.
import {useState} from 'preact/hooks';
import {explained, oldValuesStep, warningsOf} from '../sources/old-values.js';
import {Code} from '../ui/code.js';
import {checkbox} from '../ui/form.js';
import {h} from '../ui/h.js';
import {notice, problem} from '../ui/layout.js';

/** @type {Record<string, string>} */
const MEANINGS = {
    missing_old_values: 'It can miss deletes and changes that it could only recognize by their old values.',
    missing_large_values: 'Its updates can lack large values without saying so.',
    unknown_names: 'It gets no values for these columns.',
    missed_events: 'It does not get all events that it seems to select.',
    unordered_tables: 'Changes of different tables do not wait for each other.',
    shared_target: 'Rows of different tables replace each other if they have the same key.',
    unordered_destination: 'An old state of a row can arrive after a newer one.',
    destination_rules: 'The copy can differ from its source.',
    time_zone: 'Rows fire at the wrong hour, unless the column has times in UTC.',
    key_spelling: 'A row whose key gets another spelling counts as two rows.',
};

/** @param {string} stream @param {Api.RefusedRisk[]} risks */
const causes = (stream, risks) => [
    notice('bad', 'Nothing was saved, because the results would be wrong.'),
    warningsOf(stream, {
        warnings: risks.map(explained),
        needs_full_identity: risks.flatMap((one) => one.needs_full_identity),
    }),
    risks.filter((one) => one.sql && one.needs_full_identity.length === 0).map(({sql}) => Code({label: 'SQL', text: sql})),
];

/** @param {string} stream @param {string[]} [stored] the risks that the consumer has accepted before */
export function useRisks(stream, stored = []) {
    const [ticked, setTicked] = useState(/** @type {string[]} */ ([]));
    /** @template T @param {Api.Action<T>} action @returns {Api.Action<T>} */
    function accepting(action) {
        const accept = [...new Set([...stored, ...ticked])];
        return ticked.length === 0 ? action : {...action, body: {...action.body, accept},
            shown: action.shown && {...action.shown, accept}, command: [...action.command, '--accept', accept.join(',')]};
    }
    /** @param {import('../api/http.js').ApiError | undefined} error */
    function failure(error) {
        const risks = error?.risks ?? [];
        const shown = risks.every((one) => one.needs_full_identity.length > 0) ? oldValuesStep : causes;
        const offered = risks.every(({acceptable}) => (acceptable ?? 'yes') === 'yes') ? risks : [];
        const names = [...new Set([...ticked, ...offered.map(({risk}) => risk)])].toSorted();
        return [
            risks.length > 0 ? shown(stream, risks) : problem(error),
            names.length > 0 && h('div.stack.close', names.map((name) => checkbox(`Accept the limitation ${name}`, ticked.includes(name),
                (isOn) => setTicked(isOn ? [...ticked, name] : ticked.filter((other) => other !== name)), MEANINGS[name]))),
        ];
    }
    return {accepting, failure};
}
