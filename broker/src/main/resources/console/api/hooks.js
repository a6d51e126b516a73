// Requests as the state of a view.
import {useEffect, useLayoutEffect, useState} from 'preact/hooks';
import {store} from '../logic/store.js';
import {asApiError, send} from './http.js';

const RETRY_MILLIS = 1000;

/** @type {import('../logic/store.js').Store<number>} */
const changes = store(0);

/** Makes every view read its data again, because something was changed. */
export const refresh = () => changes.set(changes.get() + 1);

/** @template T @param {import('../logic/store.js').Store<T>} shared */
export function useStore(shared) {
    const [, show] = useState({});
    useLayoutEffect(() => shared.subscribe(() => show({})), [shared]);
    return shared.get();
}

/** Waits, and after that for as long as the tab is hidden: a console that nobody sees costs the cluster nothing. */
export async function pause(/** @type {number} */ millis) {
    await new Promise((resolve) => setTimeout(resolve, millis));
    if (document.hidden) {
        await new Promise((resolve) => document.addEventListener('visibilitychange', resolve, {once: true}));
    }
}

/** Runs a task until the view goes or an input changes. @param {(signal: AbortSignal) => Promise<void>} task @param {unknown[]} inputs */
export function useTask(task, inputs) {
    useLayoutEffect(() => {
        const stop = new AbortController();
        void task(stop.signal);
        return () => stop.abort();
    }, inputs);
}

/**
 * Sends a request that changes nothing, and repeats it through an election or a restart, during which the last data stay.
 * @template T
 * @param {Api.Query<T> | Api.Action<T> | false | undefined} request
 * @param {{everyMillis?: number | ((data: T | undefined, error: Loaded<T>['error']) => number | undefined), timeoutMillis?: number,
 *     keep?: boolean}} [options] `keep` leaves the data of the previous request until those of a new one arrive
 * @returns {Loaded<T>}
 */
export function useQuery(request, {everyMillis, timeoutMillis, keep = false} = {}) {
    const id = JSON.stringify(request);
    const [state, setState] = useState(/** @type {Partial<Loaded<T>> & {id?: string}} */ ({}));
    const changed = useStore(changes);
    useTask(async (signal) => {
        while (request && !signal.aborted) {
            const outcome = await send(request, {signal, timeoutMillis, onlyReads: true})
                .then((data) => ({data, error: undefined}), (thrown) => ({data: undefined, error: asApiError(thrown)}));
            if (signal.aborted) {
                return;
            }
            const passes = outcome.error?.passes;
            setState((last) => ({id, ...outcome, ...(passes && last.id === id && {data: last.data})}));
            const usual = typeof everyMillis === 'function' ? everyMillis(outcome.data, outcome.error) : everyMillis;
            const millis = passes ? RETRY_MILLIS : usual;
            if (millis === undefined) {
                return;
            }
            await pause(millis);
        }
    }, [id, request && 'method' in request && everyMillis === undefined ? 0 : changed]);
    return state.id === id ? {data: state.data, error: state.error} : {data: keep && request ? state.data : undefined, error: undefined};
}

/** The value once it has stayed the same for a moment, as when somebody stops typing. @template T @param {T} value */
export function useSettled(value, millis = 250) {
    const [settled, setSettled] = useState(value);
    useEffect(() => {
        const timer = setTimeout(() => setSettled(value), millis);
        return () => clearTimeout(timer);
    }, [JSON.stringify(value)]);
    return settled;
}

/**
 * The fields of a form, and a function that changes some.
 * @template {object} T
 * @param {T} initial
 * @returns {[T, (change: Partial<T>) => void]}
 */
export function useForm(initial) {
    const [form, setForm] = useState(initial);
    return [form, (change) => setForm((last) => ({...last, ...change}))];
}
