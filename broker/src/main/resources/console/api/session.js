// The key of this tab. It is kept in the tab's session storage and sent as a bearer token, so no other site can use it.
import {store} from '../logic/store.js';

/** The API is beside the console, under whatever prefix a proxy gives both. */
export const base = new URL('..', location.href).href.replace(/\/$/, '');

const ITEM = `penstock key ${base}`;

/** A browser that blocks storage throws. A value then lasts until the page is loaded again. @template T @param {() => T} use */
export function withStorage(use) {
    try {
        return use() ?? undefined;
    } catch {
        return undefined;
    }
}

/** @type {import('../logic/store.js').Store<{token?: string, me?: Api.Me, refusal?: string}>} */
export const session = store({token: withStorage(() => sessionStorage.getItem(ITEM))});

/** @param {string} token */
export function signIn(token) {
    withStorage(() => sessionStorage.setItem(ITEM, token));
    session.set({token});
}

/** @param {string} [refusal] why the key does not work */
export function signOut(refusal) {
    withStorage(() => sessionStorage.removeItem(ITEM));
    session.set({refusal});
}

/** Pages are shown only after the key is known. @returns {Api.Me} */
export const me = () => session.get().me ?? {id: '', scopes: []};

/** The address for programs. A prefix shows that this page has come through a proxy, which may be the only way to the cluster. */
export const clientUrl = () => (base === location.origin ? me().client_url ?? base : base);
