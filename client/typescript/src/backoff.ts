const FIRST_RETRY_MILLIS = 200;
const LAST_RETRY_MILLIS = 5_000;

/** An outage is taken for an election until it has lasted this long. */
const ELECTION_MILLIS = 5_000;

/** A longer request to wait would only delay. */
const LONGEST_HEEDED_MILLIS = 1_000;

const FIRST_REDELIVERY_MILLIS = 1_000;
const LAST_REDELIVERY_MILLIS = 300_000;

/**
 * The pause after all nodes have failed: random, so that clients do not come back together. Its limit grows when an election would be over.
 *
 * @param outageMillis the time since the first failure
 * @param askedMillis how long the server asks to wait
 * @param random from 0 to 1
 */
export function retryMillis(outageMillis: number, askedMillis: number, random: number): number {
    const limit = Math.min(LAST_RETRY_MILLIS, Math.max(FIRST_RETRY_MILLIS, (outageMillis - ELECTION_MILLIS) / 2));
    return Math.max((1 + random) / 2 * limit, Math.min(askedMillis, LONGEST_HEEDED_MILLIS));
}

/**
 * The delay before a message whose handler failed is delivered again.
 *
 * @param deliveryCount 1 after the first failure
 */
export function redeliveryMillis(deliveryCount: number): number {
    return Math.min(LAST_REDELIVERY_MILLIS, FIRST_REDELIVERY_MILLIS * 2 ** (deliveryCount - 1));
}
