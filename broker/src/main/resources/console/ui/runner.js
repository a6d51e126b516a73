import {useRef, useState} from 'preact/hooks';
import {asApiError} from '../api/http.js';

/** The state of something that a person starts. `run` does nothing while the previous task is under way. */
export function useRunner() {
    const [state, setState] = useState(/** @type {{busy: boolean, error?: import('../api/http.js').ApiError}} */ ({busy: false}));
    const running = useRef(false);
    /** @param {() => Promise<unknown>} task */
    async function run(task) {
        if (!running.current) {
            running.current = true;
            setState({busy: true});
            const error = await task().then(() => undefined, asApiError);
            running.current = false;
            setState({busy: false, error});
        }
    }
    return {...state, run};
}
