// The button that resumes a group or a destination.
import * as actions from '../api/actions.js';
import {pause} from '../api/hooks.js';
import {send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {session} from '../api/session.js';
import {isDestination} from '../logic/consumers.js';
import {sentence} from '../logic/format.js';
import {consumerControlled} from '../logic/outcomes.js';
import {actionButton} from '../ui/action.js';
import {toast} from '../ui/toasts.js';

const LOOKS = 15;
const LOOK_MILLIS = 2000;

/** A destination whose fault remains is disabled only at its next attempt, when the person may have left the page. @param {string} name */
async function watchResumed(name) {
    const {token} = session.get();
    for (let look = 0; look < LOOKS; look++) {
        await pause(LOOK_MILLIS);
        const sink = session.get().token === token ? await send(queries.sink(name)).catch(() => undefined) : undefined;
        if (sink?.state === 'disabled') {
            toast('bad', `${name} is disabled again. ${sink.reason ? sentence(sink.reason) : ''}`);
        }
        if (sink?.state !== 'active') {
            return;
        }
    }
}

/** @param {import('../ui/button.js').Button} props @param {Api.Group} group */
export const resumeButton = (props, group) => actionButton(props, actions.controlGroup(group, 'resume'), (result) => {
    if (isDestination(group) && result.state === 'active') {
        void watchResumed(result.name);
    }
    return consumerControlled(result);
});
