import type {Failure} from './verdicts.js';

/** Handlers wait only while more failures than this are unreported, which limits the requests when everything fails. */
const MAX_UNREPORTED = 32;

/** Failed deliveries that are to be reported. Those that come while requests are under way leave together afterwards. */
export class Nacks {
    /** Receipts with equal failures share a request. */
    readonly #waiting = new Map<string, {receipts: string[]; failure: Failure}>();
    #sent = Promise.resolve();
    #unreported = 0;

    /** @param send never rejects */
    constructor(private readonly send: (receipts: string[], failure: Failure) => Promise<unknown>) {}

    /** Resolves when the failure is reported. */
    add(receipt: string, failure: Failure): Promise<void> {
        if (this.#waiting.size === 0) {
            this.#sent = this.#sent.then(() => this.#sendWaiting());
        }
        const reason = `${failure.request} ${failure.delayMillis} ${failure.error ?? ''}`;
        const request = this.#waiting.get(reason) ?? {receipts: [], failure};
        request.receipts.push(receipt);
        this.#waiting.set(reason, request);
        this.#unreported++;
        return this.#sent;
    }

    /** What handlers have to wait for, if too many are unreported. */
    get backlog(): Promise<void> | undefined {
        return this.#unreported > MAX_UNREPORTED ? this.#sent : undefined;
    }

    async #sendWaiting(): Promise<void> {
        const requests = [...this.#waiting.values()];
        this.#waiting.clear();
        await Promise.all(requests.map(async ({receipts, failure}) => {
            await this.send(receipts, failure);
            this.#unreported -= receipts.length;
        }));
    }
}
