// The theme and the time zone, which the browser remembers.
import {store} from '../logic/store.js';

const ITEM = 'penstock preferences';

/** @type {import('../logic/store.js').Store<{theme: string, utc: boolean}>} */
export const preferences = store({theme: 'system', utc: false});

preferences.subscribe(() => {
    document.documentElement.dataset.theme = preferences.get().theme;
});

// Charts keep their colours until they are drawn again.
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => preferences.set({...preferences.get()}));

/** @param {{theme?: string, utc?: boolean}} change */
export function prefer(change) {
    preferences.set({...preferences.get(), ...change});
    try {
        localStorage.setItem(ITEM, JSON.stringify(preferences.get()));
    } catch {
        // The browser blocks storage, so the choice lasts until the page is loaded again.
    }
}

try {
    preferences.set({...preferences.get(), ...JSON.parse(localStorage.getItem(ITEM) ?? '{}')});
} catch {
    // The browser blocks storage, so the defaults apply.
}
