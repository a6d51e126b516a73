// What somebody has entered into a form, kept through the browser's Back and a reload. A browser writes the session storage to disk, and
// restores it with a closed tab, so a form must leave its secrets out of what is stored. Signing out deletes all drafts.
import {useState} from 'preact/hooks';
import {base, session, withStorage} from './session.js';

const ITEM = `penstock drafts ${base}`;

/** Of more drafts, the ones that were changed longest ago are deleted. */
const MOST = 20;

/** The drafts with their secrets, which last until the page is loaded again. @type {Map<string, object>} */
const whole = new Map();

/** @returns {Record<string, object>} */
const stored = () => withStorage(() => JSON.parse(sessionStorage.getItem(ITEM) ?? '{}')) ?? {};

/** @param {string} name @param {object} [draft] */
function write(name, draft) {
    const others = Object.entries(stored()).filter(([other]) => other !== name).slice(1 - MOST);
    withStorage(() => sessionStorage.setItem(ITEM, JSON.stringify({...Object.fromEntries(others), [name]: draft})));
}

session.subscribe(() => {
    if (session.get().token === undefined) {
        whole.clear();
        withStorage(() => sessionStorage.removeItem(ITEM));
    }
});

/** @param {string} name */
export function forgetDraft(name) {
    whole.delete(name);
    write(name);
}

/**
 * Does what useForm does, for fields that outlast their view.
 * @template {object} T
 * @param {string} name
 * @param {T} initial
 * @param {(fields: T) => Partial<T>} storable returns the fields that hold no secret
 * @returns {[T, (change: Partial<T>) => void]}
 */
export function useDraft(name, initial, storable) {
    const [draft] = useState(() => ({fields: /** @type {T} */ ({...initial, ...whole.get(name) ?? stored()[name]})}));
    const [, show] = useState({});
    return [draft.fields, (change) => {
        draft.fields = {...draft.fields, ...change};
        whole.set(name, draft.fields);
        write(name, storable(draft.fields));
        show({});
    }];
}
