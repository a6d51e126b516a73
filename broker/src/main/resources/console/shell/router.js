// The view in the address bar.
import {signIn} from '../api/session.js';
import {href, routeOf, signInOf} from '../logic/address.js';
import {store} from '../logic/store.js';

/** @type {import('../logic/store.js').Store<Route>} */
export const currentRoute = store(routeOf(''));

/** The key of a link leaves the address bar at once. */
function readAddress() {
    const link = signInOf(location.hash);
    if (link) {
        history.replaceState(null, '', link.view);
        signIn(link.token);
    }
    currentRoute.set(routeOf(location.hash));
}

addEventListener('hashchange', readAddress);
readAddress();

/** @param {string} address of a view */
export function go(address) {
    location.hash = address;
}

/** Names this entry of the browser's history. Back and a reload find the name again, and a new visit of the view gets another. */
export function visitId() {
    if (!history.state?.visit) {
        history.replaceState({visit: Math.random().toString(36).slice(2)}, '');
    }
    return `visit ${history.state.visit}`;
}

/** Changes parameters of the view without a new entry in the browser's history, as while somebody types. @param {QueryValues} change */
export function amend(change) {
    const {segments, query} = currentRoute.get();
    history.replaceState(history.state, '', href(segments, {...query, ...change}));
    readAddress();
}
