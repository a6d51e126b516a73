// The dialog that says how long a stream keeps its events.
import * as actions from '../api/actions.js';
import {useForm} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {bytes, counted} from '../logic/format.js';
import {deletedBy, fieldsOf, retentionOf, retentionText} from '../logic/retention.js';
import {actionForm, dialogButton} from '../ui/action.js';
import {Field, fieldRow} from '../ui/form.js';
import {useGuard} from '../ui/guard.js';
import {component, h} from '../ui/h.js';
import {notice} from '../ui/layout.js';

/** @type {Component<{stream: Api.Stream}>} */
const Retention = component(({stream}) => {
    const [fields, set] = useForm(fieldsOf(stream.retention));
    const retention = retentionOf(fields);
    const deleted = deletedBy(retention);
    const guard = useGuard(queries.stream(stream.name), stream);
    return actionForm({
        action: actions.retain(stream.name, retention), label: deleted ? 'Save and delete' : 'Save', look: deleted ? 'danger' : 'primary',
        done: (saved) => `The retention of ${saved.name} is saved: ${retentionText(saved.retention)}.`, guard,
    },
    Field({label: 'Share of the disk, in percent', value: fields.share, onInput: (share) => set({share}), pattern: '[1-9]|[1-8]\\d|90',
        placeholder: 'No limit', hint: 'From 1 to 90. Above it, the oldest events that all groups have acknowledged are deleted.'}),
    fieldRow(
        Field({label: 'Age', value: fields.time, onInput: (time) => set({time}), placeholder: 'No limit', hint: 'For example 7d or 12h.'}),
        Field({label: 'Size', value: fields.size, onInput: (size) => set({size}), placeholder: 'No limit', hint: 'For example 20GiB.'})),
    deleted && [
        Field({label: 'Size for groups that keep their events', value: fields.hold, onInput: (hold) => set({hold}),
            placeholder: 'Twice the size, and at least 10GiB'}),
        notice('warn', h('strong', `This deletes the events of ${stream.name} that are ${deleted}, even if they are not acknowledged.`),
            h('p', `The stream has ${counted(stream.events, 'event')} in ${bytes(stream.bytes)}. Deleted events cannot be replayed.`)),
    ],
    retention === null && notice('info', 'The stream keeps all events. When a disk is full, its node takes no new ones.'));
});

/** @param {Api.Stream} stream */
export const retentionButton = (stream) =>
    dialogButton({label: 'Change the retention', small: true}, `Retention of ${stream.name}`, Retention({stream}));
