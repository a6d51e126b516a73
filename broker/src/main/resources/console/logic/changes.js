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
