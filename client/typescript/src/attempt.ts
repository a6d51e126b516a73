/** One receive with its repetitions. They get the messages that an earlier request has leased, so a lost response costs nothing. */
export class Attempt {
    /** @param sent how many requests have been made */
    constructor(private readonly id = randomId(), private sent = 0) {}

    /** The header fields of the next request. */
    next(): Record<string, string> {
        return {'penstock-attempt-id': this.id, 'penstock-attempt-number': String(++this.sent)};
    }
}

/** A page without TLS has no `crypto.randomUUID`. */
export function randomId(): string {
    return Array.from(crypto.getRandomValues(new Uint32Array(4)), (part) => part.toString(16).padStart(8, '0')).join('');
}
