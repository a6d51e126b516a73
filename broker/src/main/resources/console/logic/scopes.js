// What a key may do. The server decides; the console only explains it beforehand.

/** @typedef {'admin' | 'view' | 'monitor' | 'consume' | 'read'} Scope */

/** @param {string} pattern @param {string} name */
export const matches = (pattern, name) => new RegExp(`^${pattern.replace(/[^\w*]/g, '\\$&').replace(/\*+/g, '.*')}$`).test(name);

/** @param {string[]} held @param {Scope} scope @param {string} [name] of the group or stream; without it any will do */
export function allows(held, scope, name) {
    return held.some((entry) => {
        const [word, pattern = '*'] = entry.split(':');
        const covers = word === 'admin' || word === scope || (word === 'view' && scope === 'monitor');
        return covers && (name === undefined || matches(pattern, name));
    });
}

/** Why the key may not, or undefined if it has one of the scopes. @param {Api.Me} me @param {Scope[]} scopes @param {string} [name] */
export function refusal(me, scopes, name) {
    if (scopes.some((scope) => allows(me.scopes, scope, name))) {
        return undefined;
    }
    const wanted = scopes.map((scope) => (name && ['consume', 'read'].includes(scope) ? `${scope}:${name}` : scope));
    return `This needs the scope ${wanted.join(' or ')}. Your key ${me.id} has only ${me.scopes.join(', ')}.`;
}
