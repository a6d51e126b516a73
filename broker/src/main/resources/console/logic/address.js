// Addresses of the API and of the console's views. Views are in the fragment, so they work under any prefix of a proxy.

/** @param {(string | number)[]} segments @param {QueryValues} [query] */
export function path(segments, query = {}) {
    const parameters = Object.entries(query)
        .filter(([, value]) => value != null && value !== '' && value !== false)
        .map(([name, value]) => `${name}=${encodeURIComponent(String(value))}`);
    return segments.map(encodeURIComponent).join('/') + (parameters.length > 0 ? `?${parameters.join('&')}` : '');
}

/** The address of a view. @param {string[]} segments @param {QueryValues} [query] */
export const href = (segments, query) => `#/${path(segments, query)}`;

/** @param {string} text */
function decode(text) {
    try {
        return decodeURIComponent(text);
    } catch {
        return text;
    }
}

/** @param {string} fragment @returns {Route} */
export function routeOf(fragment) {
    const [, place = '', query = ''] = /^#?([^?]*)\??(.*)$/s.exec(fragment) ?? [];
    return {segments: place.split('/').filter(Boolean).map(decode), query: Object.fromEntries(new URLSearchParams(query))};
}

/** The key of a link that signs in, and the view that it leads to. @param {string} fragment */
export function signInOf(fragment) {
    const [, token, view = ''] = /^#key=([^&]*)(?:&to=(.*))?$/.exec(fragment) ?? [];
    return token === undefined ? undefined : {token: decode(token), view: `#/${decode(view).replace(/^#?\/*/, '')}`};
}

/** @param {string} token @param {string} view */
export const signInFragment = (token, view) => `#key=${encodeURIComponent(token)}&to=${encodeURIComponent(view)}`;

/** Finds the token in what somebody pasted: the token, a link, or lines of client.env. @param {string} pasted */
export function tokenIn(pasted) {
    const text = pasted.trim();
    const variable = /PENSTOCK_TOKEN=(?:'([^']*)'|"([^"]*)"|(\S+))/.exec(text);
    const link = /^https?:.*?(#key=.*)/.exec(text)?.[1];
    const token = variable?.slice(1).join('') ?? signInOf(link ?? '')?.token ?? text.replace(/^Bearer\s+/i, '');
    return /^[\w-]+\.[!-~]+$/.test(token) ? token : undefined;
}
