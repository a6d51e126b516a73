// One consumer group, queue, webhook or sink.
import * as actions from '../api/actions.js';
import {useQuery, useStore} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {href} from '../logic/address.js';
import {can, destinationStatus, groupStatus, groupText, isDestination, sectionOf, showsDeadLetters, waiting} from '../logic/consumers.js';
import {count, counted} from '../logic/format.js';
import {topicOf} from '../logic/manual.js';
import * as outcomes from '../logic/outcomes.js';
import {allows} from '../logic/scopes.js';
import {go} from '../shell/router.js';
import {watched} from '../shell/watch.js';
import {actionButton, confirmButton, dialogButton} from '../ui/action.js';
import {button} from '../ui/button.js';
import {component, h} from '../ui/h.js';
import {loaded, PageHead, tabs} from '../ui/layout.js';
import {rangeSwitch} from '../ui/range.js';
import {badge, isolated} from '../ui/text.js';
import {Archive} from '../destinations/archive.js';
import {Attempts} from '../destinations/attempts.js';
import {DeadLetters} from './dead-letters.js';
import {Seek, Settings} from './dialogs.js';
import {DiscardMany} from './discard.js';
import {Messages} from './messages.js';
import {NewReplay, Replays} from './replays.js';
import {resumeButton} from './resume.js';
import {sinkCard} from '../destinations/sink.js';
import {Charts, groupFigures, settingsCard} from './summary.js';
import {Trouble, useDestination} from './trouble.js';
import {Verification} from '../destinations/verification.js';
import {endpointCard} from '../destinations/webhook.js';

/** @typedef {import('./trouble.js').Destination} Destination */

/** @param {Api.Group} group @param {Destination} destination */
function buttons(group, destination) {
    const {name} = group;
    const unfinished = group.backlog_unknown
        ? 'its unacknowledged messages'
        : counted((waiting(group) ?? 0) + (group.in_flight ?? 0) + (group.delayed ?? 0), 'unacknowledged message');
    const lost = showsDeadLetters(group)
        ? `its position, ${unfinished} and ${counted(group.dead_letters ?? 0, 'dead letter')}`
        : `its position and ${unfinished}`;
    return [
        button({label: 'Try it', href: href(['try', name])}),
        group.state === 'paused' || destination?.state === 'disabled'
            ? resumeButton({label: 'Resume', icon: 'play', look: 'primary'}, group)
            : actionButton({label: 'Pause', icon: 'pause'}, actions.controlGroup(group, 'pause'), outcomes.consumerControlled),
        can(group, 'replay') && dialogButton({label: 'Replay', icon: 'history'}, `Replay into ${name}`, NewReplay({group})),
        can(group, 'replay') && dialogButton({label: 'Discard many'}, `Discard messages of ${name}`, DiscardMany({group})),
        can(group, 'seek') && dialogButton({label: 'Seek', icon: 'arrow'}, `Seek ${name}`, Seek({group})),
        confirmButton({label: 'Delete', look: 'danger'}, {
            question: `Delete the ${isDestination(group) ? 'destination' : 'group'} ${name}?`,
            consequence: `This deletes ${lost}, and cannot be undone. The stream keeps its events.`,
            action: actions.deleteGroup(group), done: () => `${name} is deleted.`, next: () => go(href([sectionOf(group)])),
        }),
    ];
}

/** @param {Route} route @param {Api.Group} group @param {Destination} destination */
function body(route, group, destination) {
    const {tab = ''} = route.query;
    const link = (/** @type {string} */ title, /** @type {string} */ name, number = 0) =>
        ({title, href: href(route.segments, {tab: name}), current: name === tab, count: number > 0 ? count(number) : ''});
    const edit = dialogButton({label: 'Edit', about: 'the settings', small: true}, `Settings of ${group.name}`, Settings({group}));
    const view = {
        'messages': () => Messages({route, group}),
        'dead-letters': () => DeadLetters({route, group}),
        'attempts': () => Attempts({group}),
    }[tab];
    return [
        Trouble({group, destination}),
        groupFigures(group),
        h('div.tab-row',
            tabs('Views of the group', [
                link('Overview', ''), ...(can(group, 'lease') ? [link('Messages', 'messages')] : []),
                ...(showsDeadLetters(group) ? [link('Dead letters', 'dead-letters', group.dead_letters)] : []),
                ...(isDestination(group) ? [link('Attempts', 'attempts')] : []),
            ]),
            !view && allows(me().scopes, 'monitor') && rangeSwitch(route)),
        view ? view() : [
            destination && 'type' in destination && (destination.type === 'archive'
                ? Archive({name: destination.name})
                : Verification({sink: destination})),
            can(group, 'replay') && Replays({group: group.name}),
            Charts({route, group}),
            h('div.columns', settingsCard(group, edit),
                destination && ('type' in destination ? sinkCard(destination) : endpointCard(destination, group.created_at))),
        ],
    ];
}

/** @type {Page} */
export const page = component(({route}) => {
    const name = route.segments[1] ?? '';
    const state = useQuery(queries.group(name), {everyMillis: 2000});
    const group = state.data;
    const destination = useDestination(group);
    const {alerts} = useStore(watched);
    return [
        PageHead({
            title: name, parent: [isDestination(group) ? 'Destinations' : 'Groups', href([sectionOf(group)])], help: topicOf(group),
            status: group && badge(destination ? destinationStatus(destination, alerts) : groupStatus(group, Date.now(), alerts)),
            lead: group && isolated(groupText(group)),
            actions: group && buttons(group, destination),
        }),
        loaded(state, (data) => body(route, data, destination)),
    ];
});
