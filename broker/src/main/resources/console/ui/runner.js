import {useLayoutEffect, useRef, useState} from 'preact/hooks';
import {ApiError, asApiError} from '../api/http.js';
import {sentence} from '../logic/format.js';
import {toast} from './toasts.js';

/** @param {unknown} thrown */
export const announceFailure = (thrown) => toast('bad', sentence(asApiError(thrown).message));

/** @typedef {(isShown: () => boolean) => Promise<unknown>} Task can ask whether the view that started it is still there */

/** A name that is taken after a lost answer was probably taken by that request. @param {ApiError} error */
const afterLostAnswer = (error) => (['GROUP_EXISTS', 'KEY_EXISTS'].includes(error.code)
    ? new ApiError(error.status, error.code, 'This name exists now, probably from your earlier request, whose answer was lost. '
        + 'Look at it before you create another. If you need its secret, rotate that with an overlap of 0s.')
    : error);

/**
 * The state of something that a person starts. `run` does nothing while the previous task is under way. If the person has left the
 * view meanwhile, a failure becomes a message.
 */
export function useRunner() {
    const [state, setState] = useState(/** @type {{busy: boolean, error?: ApiError}} */ ({busy: false}));
    const running = useRef(false);
    const shown = useRef(true);
    const hasLostAnswer = useRef(false);
    useLayoutEffect(() => () => void (shown.current = false), []);
    /** @param {Task} task */
    async function run(task) {
        if (!running.current) {
            running.current = true;
            setState({busy: true});
            const failure = await task(() => shown.current).then(() => undefined, asApiError);
            const error = failure && hasLostAnswer.current ? afterLostAnswer(failure) : failure;
            hasLostAnswer.current ||= Boolean(failure?.isUndecided);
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
