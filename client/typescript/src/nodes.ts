import {Liveness, type World} from './liveness.js';

/** For URLs without the leader, such as those of load balancers. */
const ASK_EVERY_MILLIS = 10_000;

/**
 * Decides which URL a request goes to. One is used until it fails. What the leader handles goes to the leader's URL if that is
 * known: each response names the node that sent it, and the leader. A silent node gets no requests until it has answered a probe, unless
 * all are silent.
 */
export class Nodes {
    readonly #urls: readonly string[];
    readonly #liveness = new Map<string, Liveness>();
    #current: number;

    /** By URL, the node that answered last, unless a later request failed. */
    readonly #ids = new Map<string, string>();
    #leader: string | null = null;
    #nextAsk = 0;

    /**
     * @param urls one or more, as a list or with commas between
     * @param random from 0 to 1: where to begin, so that clients spread over the nodes
     */
    constructor(urls: string | readonly string[], random: number, private readonly world?: World) {
        const list = typeof urls === 'string' ? urls.split(',') : urls;
        this.#urls = [...new Set(list.map(parsed))];
        if (this.#urls.length === 0) {
            throw new TypeError('expected at least one URL of a node, but got none');
        }
        this.#current = Math.floor(random * this.#urls.length);
    }

    liveness(url: string): Liveness {
        const liveness = this.#liveness.get(url) ?? new Liveness(url, this.world);
        this.#liveness.set(url, liveness);
        return liveness;
    }

    /** How many URLs are worth a try. */
    get count(): number {
        return this.#urls.filter((url) => this.#isUsable(url)).length;
    }

    #isUsable(url: string): boolean {
        return !this.liveness(url).isSilent || this.#urls.every((other) => this.liveness(other).isSilent);
    }

    /** For requests that every node answers by itself. */
    get current(): string {
        while (!this.#isUsable(this.#urls[this.#current] ?? '')) {
            this.#moveOn();
        }
        return this.#urls[this.#current] ?? '';
    }

    #moveOn(): void {
        this.#current = (this.#current + 1) % this.#urls.length;
    }

    /** For requests that other nodes forward to the leader. */
    get leader(): string {
        return this.#urlOfLeader ?? this.current;
    }

    get #urlOfLeader(): string | undefined {
        return this.#urls.find((url) => this.#leader !== null && this.#ids.get(url) === this.#leader && this.#isUsable(url));
    }

    /**
     * @param node id of the node that answered; null if it is of a version that does not say so
     * @param leader id of the leader that it knows; null if it knows none
     */
    answered(url: string, node: string | null, leader: string | null): void {
        if (node === null) {
            return;
        }
        this.#ids.set(url, node);
        // A node that knows no leader is right only about itself.
        if (leader !== null || node === this.#leader) {
            this.#leader = leader;
        }
    }

    /** The next request goes to another node, unless an earlier one has already moved on. */
    failed(url: string): void {
        this.#ids.delete(url);
        if (url === this.current) {
            this.#moveOn();
        }
        this.#urls.filter((other) => other !== url).forEach((other) => { this.liveness(other).recheck(); });
    }

    /** URLs to be asked for their node, because one of them may be the leader's; none again for a while. */
    toAsk(now: number): string[] {
        if (this.#leader === null || this.#urlOfLeader !== undefined || now < this.#nextAsk) {
            return [];
        }
        this.#nextAsk = now + ASK_EVERY_MILLIS;
        return this.#urls.filter((url) => url !== this.current);
    }
}

function parsed(text: string): string {
    const url = urlOf(text.trim());
    if (!/^https?:$/.test(url?.protocol ?? '') || url?.username !== '' || url.search !== '' || url.hash !== '') {
        const seen = text === '' ? 'none: set PENSTOCK_URL, or pass url' : `'${text}'`;
        throw new TypeError(`expected the URL of a node such as http://127.0.0.1:7800, but got ${seen}`);
    }
    return url.href.replace(/\/+$/, '');
}

function urlOf(text: string): URL | undefined {
    try {
        return new URL(text);
    } catch {
        return undefined;
    }
}
