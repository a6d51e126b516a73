/**
 * A value that several views share.
 * @template T
 * @typedef {{get: () => T, set: (value: T) => void, subscribe: (listener: () => void) => () => void}} Store
 */

/** @template T @param {NoInfer<T>} value @returns {Store<T>} */
export function store(value) {
    /** @type {Set<() => void>} */
    const listeners = new Set();
    return {
        get: () => value,
        set(next) {
            value = next;
            [...listeners].forEach((listener) => listener());
        },
        subscribe(listener) {
            listeners.add(listener);
            return () => listeners.delete(listener);
        },
    };
}
