// A change of a nested setting keeps what it does not name, but a form has the whole value.

/** @param {unknown} value @returns {value is Record<string, unknown>} */
const hasMembers = (value) => typeof value === 'object' && value !== null && !Array.isArray(value) && Object.keys(value).length > 0;

/**
 * The change after which a setting has the wanted value. It has null for each member that is removed.
 * @template T @param {unknown} present @param {T} wanted @returns {T}
 */
export function replacing(present, wanted) {
    if (!hasMembers(present) || !hasMembers(wanted)) {
        return wanted;
    }
    return /** @type {T} */ (Object.fromEntries(Object.keys({...wanted, ...present})
        .map((name) => [name, replacing(present[name], wanted[name]) ?? null])));
}

/** The order of members does not count, and null is the same as no member. @param {unknown} value */
const canonical = (value) => JSON.stringify(value ?? null, (_, part) => (hasMembers(part)
    ? Object.fromEntries(Object.keys(part).toSorted().map((name) => [name, part[name] ?? undefined])) : part));

/**
 * The settings of a request that have changed since they were seen, with their present values. One that has the wanted value already
 * is not among them, as when a save is repeated.
 * @param {object} seen @param {object} present @param {object} wanted @returns {[name: string, value: unknown][]}
 */
export const overwritten = (seen, present, wanted) => Object.entries(wanted).flatMap(([name, value]) => {
    const now = Reflect.get(present, name);
    return [Reflect.get(seen, name), value].some((other) => canonical(other) === canonical(now)) ? [] : [[name, now]];
});
