// The buttons with which an alert can be ended.
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {buttonsForMany} from '../consumers/redrive.js';
import {resumeButton} from '../consumers/resume.js';
import {acceptDifferences, editSink, skipButtons} from '../destinations/sink.js';
import {repairButton, verifyButton} from '../destinations/verification.js';
import {href} from '../logic/address.js';
import * as outcomes from '../logic/outcomes.js';
import {Publish} from '../sources/tables.js';
import {adminButton, confirmButton, dialogButton} from '../ui/action.js';
import {button} from '../ui/button.js';
import {component, h} from '../ui/h.js';

/** @typedef {Component<{name: string}>} Remedy */

const EVERY = {everyMillis: 3000};

/** @type {Remedy} */
const Loss = component(({name}) => confirmButton({label: 'Accept the loss', about: `of ${name}`, small: true}, {
    question: `Accept that ${name} has lost messages?`,
    consequence: 'This ends the alert until the group loses another message. The lost ones do not come back, '
        + 'but a backfill brings the current rows.',
    action: actions.acceptLoss(name), done: (result) => outcomes.lossAccepted(name, result),
}));

/** @type {Remedy} */
const DeadLetters = component(({name}) => {
    const group = useQuery(queries.group(name), EVERY).data;
    return group && [button({label: 'See the errors', about: `of ${name}`, small: true,
        href: href(['consumers', name], {tab: 'dead-letters'})}), buttonsForMany(group)[0]];
});

/** @type {Remedy} */
const Disabled = component(({name}) => {
    const group = useQuery(queries.group(name)).data;
    return group && resumeButton({label: 'Resume', about: name, small: true}, group);
});

/** @type {Remedy} */
const Stopped = component(({name}) => {
    const sink = useQuery(queries.sink(name), EVERY).data;
    return sink && [editSink(sink, {label: 'Change the settings', about: `of ${name}`}), skipButtons(sink)];
});

/** @type {Remedy} */
const Different = component(({name}) =>
    [useQuery(queries.sinkVerification(name)).data?.obstacle === null && repairButton(name, name), acceptDifferences(name)]);

/** @type {Remedy} */
const Unverified = component(({name}) => verifyButton(name, name, useQuery(queries.sinkVerification(name)).data?.obstacle));

/** @type {Remedy} */
const Broken = component(({name}) => {
    const documents = useQuery(queries.documents(name), EVERY).data;
    const tables = useQuery(documents !== undefined && queries.tables(documents.stream)).data?.tables ?? [];
    if (!documents) {
        return null;
    }
    const used = [documents.root, ...documents.joins.map(({table}) => table)];
    return [
        tables.filter((table) => !table.published && used.includes(table.name)).map((table) => dialogButton(
            {label: `Publish ${table.name}`, small: true}, `Publish ${table.name}?`,
            Publish({source: documents.stream, name: table.name}))),
        adminButton({label: 'Edit the definition', about: `of ${name}`, small: true,
            href: href(['new-documents'], {stream: documents.stream, edit: name})}),
    ];
});

/** @type {Record<string, Remedy>} */
const REMEDIES = {
    messages_lost: Loss, dead_letters: DeadLetters, webhook_disabled: Disabled, sink_disabled: Disabled, sink_held: Stopped,
    sink_failing: Stopped, sink_stale: Different, sink_differs: Different, sink_gap: Different, sink_unverified: Unverified,
    documents_broken: Broken,
};

/** @param {Api.Alert} alert */
export function remedies({code, subject}) {
    const remedy = REMEDIES[code];
    return remedy && h('div.actions', remedy({name: subject}));
}
