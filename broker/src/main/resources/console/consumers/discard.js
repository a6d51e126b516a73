// A group drops the messages that a filter and a range select.
import {useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useForm} from '../api/hooks.js';
import {send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {count, counted, offset, sentence} from '../logic/format.js';
import {positionForms} from '../logic/position.js';
import {actionForm} from '../ui/action.js';
import {button} from '../ui/button.js';
import {Field, fieldRow} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {notice, problem} from '../ui/layout.js';
import {preferences} from '../ui/preferences.js';
import {useRunner} from '../ui/runner.js';
import {useTables} from '../events/parts.js';
import {filterFields, narrowing} from './filter.js';

/** @typedef {{from: string, until: string, filter: Api.Filter}} Typed */

/** @typedef {{of: string, start?: Api.Start, plan: Api.Schema<'Discarded'>}} Planned */

/** @param {Api.Group} group @param {Typed} typed @returns {Promise<Planned>} */
async function planOf({name, stream}, typed) {
    const read = async (/** @type {string} */ text) =>
        (text.trim() === '' ? undefined : (await send(queries.position(stream, text, preferences.get().utc))).position);
    const start = await read(typed.from);
    const until = await read(typed.until);
    const plan = await send(actions.discardMany(name, {filter: narrowing(typed.filter), start, until, dryRun: true}));
    return {of: JSON.stringify(typed), start, plan};
}

/** @param {Api.Schema<'Discarded'>} plan */
const preview = ({discarded, in_flight: inFlight, warnings = []}) => notice('warn',
    h('strong', `${counted(discarded, 'message')} will be discarded.`),
    Boolean(inFlight) && h('p', `Consumers have ${count(inFlight ?? 0)} more in flight, which are discarded only if they come back.`),
    warnings.map((warning) => h('p', sentence(warning))));

/**
 * A preview reads the whole backlog, so it waits for its button. The discard ends at the offset that was counted.
 * @type {Component<{group: Api.Group}>}
 */
export const DiscardMany = component(({group}) => {
    const [typed, set] = useForm(/** @type {Typed} */ ({from: '', until: '', filter: {}}));
    const [last, setLast] = useState(/** @type {Planned | undefined} */ (undefined));
    const {busy, error, run} = useRunner();
    const published = useTables(group.stream) ?? [];
    const planned = last?.of === JSON.stringify(typed) ? last : undefined;
    const end = planned?.plan.until;
    const filter = narrowing(typed.filter);
    const isChosen = Boolean(filter ?? (typed.from.trim() || typed.until.trim()));
    const look = () => run(async () => setLast(await planOf(group, typed)));
    return actionForm({
        action: end === undefined ? undefined : actions.discardMany(group.name, {filter, start: planned?.start, until: {at: offset(end)}}),
        label: 'Discard', look: 'danger',
        done: ({discarded}) => `${counted(discarded, 'message')} of ${group.name} ${discarded === 1 ? 'is' : 'are'} discarded.`,
    },
    filterFields(group.stream, published, typed.filter, (changed) => set({filter: changed})),
    fieldRow(
        Field({label: 'From', value: typed.from, onInput: (from) => set({from}), code: true, placeholder: 'The oldest'}),
        Field({label: 'Until', value: typed.until, onInput: (until) => set({until}), code: true, placeholder: 'Now'})),
    h('p.hint', positionForms(preferences.get().utc)),
    planned ? preview(planned.plan) : [
        h('div.actions', button({label: 'Preview', busy, refusal: isChosen ? undefined : 'Enter a filter or a range first.',
            onClick: look})),
        problem(error),
    ]);
});
