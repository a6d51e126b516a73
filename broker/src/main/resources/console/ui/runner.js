import {useLayoutEffect, useRef, useState} from 'preact/hooks';
import {asApiError} from '../api/http.js';
import {sentence} from '../logic/format.js';
import {toast} from './toasts.js';

/** @param {unknown} thrown */
export const announceFailure = (thrown) => toast('bad', sentence(asApiError(thrown).message));

/** @typedef {(isShown: () => boolean) => Promise<unknown>} Task can ask whether the view that started it is still there */

/**
 * The state of something that a person starts. `run` does nothing while the previous task is under way. If the person has left the
 * view meanwhile, a failure becomes a message.
 */
export function useRunner() {
    const [state, setState] = useState(/** @type {{busy: boolean, error?: import('../api/http.js').ApiError}} */ ({busy: false}));
    const running = useRef(false);
    const shown = useRef(true);
    useLayoutEffect(() => () => void (shown.current = false), []);
    /** @param {Task} task */
    async function run(task) {
        if (!running.current) {
            running.current = true;
            setState({busy: true});
            const error = await task(() => shown.current).then(() => undefined, asApiError);
            running.current = false;
            if (shown.current) {
                setState({busy: false, error});
            } else if (error) {
                announceFailure(error);
            }
        }
    }
    return {...state, run};
}
