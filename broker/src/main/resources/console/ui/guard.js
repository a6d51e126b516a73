// An edit does not overwrite what somebody else has saved since its form was filled, unless the person has been told.
import {useRef} from 'preact/hooks';
import {ApiError, send} from '../api/http.js';
import {overwritten} from '../logic/changes.js';
import {shortened} from '../logic/format.js';

/** @param {[name: string, value: unknown]} setting */
const changeText = ([name, value]) =>
    `\`${name}\` has changed to ${value == null ? 'its default' : `\`${shortened(JSON.stringify(value), 300)}\``}`;

/**
 * Returns a function to call before each save. It reads the settings again, and throws once for each change that the save would undo.
 * @template {object} T
 * @param {Api.Query<T>} query
 * @param {T | undefined} shown what has filled the form. Only the first value counts
 * @param {(stored: T) => object} [settingsOf] with the names that they have in the request
 */
export function useGuard(query, shown, settingsOf = (stored) => stored) {
    const seen = useRef(/** @type {object | undefined} */ (undefined));
    seen.current ??= shown && settingsOf(shown);
    return async (/** @type {Api.Action<unknown>} */ {body = {}}) => {
        const present = settingsOf(await send(query).catch((/** @type {ApiError} */ {status, message}) =>
            Promise.reject(new ApiError(status, 'CONSOLE', `your changes were not sent now, because ${message}`))));
        const changes = overwritten(seen.current ?? present, present, body);
        if (changes.length > 0) {
            seen.current = {...seen.current, ...Object.fromEntries(changes)};
            throw new ApiError(409, 'CONSOLE', `while you were editing, ${changes.map(changeText).join(', and ')}. `
                + 'So nothing was saved now. To apply your changes all the same, save again');
        }
    };
}
