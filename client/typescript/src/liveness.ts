import {inBackground, isBrowser} from './runtime.js';
import {Watchdog, type Witness} from './watchdog.js';

/** A node is probed when nothing has come from it for this time. */
const QUIET_MILLIS = 300;

/** The pause after the response to a probe. */
const PROBE_EVERY_MILLIS = 400;

/** The allowance is the time for the response to a probe. It is this many round trips, within the limits. */
const ROUND_TRIPS = 4;
const LEAST_ALLOWANCE_MILLIS = 350;
const MOST_ALLOWANCE_MILLIS = 5_000;

/** This many misses in a row raise the alarm. */
const MISSES = 2;

/** A timer that is this late shows a blocked event loop, a paused process or a hidden tab. A response may then be unread. */
const LATE_MILLIS = 100;

/** Each alarm doubles the allowance, so that a slow node is served in the end. That lasts for this time. */
const FORGOTTEN_MILLIS = 10_000;

/** The clock and the network of the probes. */
export interface World {
    now(): number;
    wait(millis: number): Promise<void>;
    fetch(url: string, init: RequestInit): Promise<Response>;
}

const REAL_WORLD: World = {now: () => performance.now(), wait: inBackground, fetch: (url, init) => fetch(url, init)};

/** Tells a node that has fallen silent from one that has nothing to say, by probing it while something waits for it. */
export class Liveness implements Witness {
    readonly #url: string;
    readonly #world: World;
    readonly #waiting = new Set<() => void>();
    #mostWaiting = 0;
    #isWatching = false;
    #isSilent = false;
    #isRechecking = false;
    #probeAt = 0;
    #probe: Watchdog | undefined;
    #misses = 0;
    #roundTrip: number | undefined;
    #growth = 1;
    #alarmAt = 0;

    constructor(node: string, world = REAL_WORLD) {
        this.#url = `${node}/health/live`;
        this.#world = world;
    }

    /** Whether nothing has come since the last alarm. */
    get isSilent(): boolean {
        return this.#isSilent;
    }

    heard(): void {
        const now = this.#world.now();
        this.#probeAt = now + QUIET_MILLIS;
        this.#misses = 0;
        this.#isSilent = false;
        this.#growth = now - this.#alarmAt > FORGOTTEN_MILLIS ? 1 : this.#growth;
    }

    watch(abandon: () => void): () => void {
        if (this.#waiting.size === 0) {
            this.#probeAt = this.#world.now() + QUIET_MILLIS;
            this.#misses = 0;
        }
        this.#waiting.add(abandon);
        this.#mostWaiting = Math.max(this.#mostWaiting, this.#waiting.size);
        if (!this.#isWatching) {
            void this.#watch();
        }
        return () => this.#waiting.delete(abandon);
    }

    /** Finds out in the background whether a silent node is back. */
    recheck(): void {
        if (this.#isSilent && this.#waiting.size === 0 && !this.#isRechecking) {
            this.#isRechecking = true;
            void this.#ask(new Watchdog(undefined), MOST_ALLOWANCE_MILLIS).then(() => { this.#isRechecking = false; });
        }
    }

    get #allowance(): number {
        const usual = Math.max(LEAST_ALLOWANCE_MILLIS, ROUND_TRIPS * (this.#roundTrip ?? 0));
        return Math.min(MOST_ALLOWANCE_MILLIS, usual * this.#growth);
    }

    async #watch(): Promise<void> {
        this.#isWatching = true;
        while (this.#waiting.size > 0) {
            const millis = this.#probeAt - this.#world.now();
            await (millis > 0 ? this.#world.wait(millis) : this.#check());
        }
        this.#isWatching = false;
        this.#endProbe();
    }

    /** A probe that is missed stays open for the second allowance, because a new one would need a new connection. */
    async #check(): Promise<void> {
        const probeAt = this.#probeAt;
        const allowance = this.#allowance;
        const end = this.#world.now() + allowance;
        void this.#probeOnce();
        await this.#world.wait(allowance);
        const isMissed = this.#probeAt === probeAt && this.#world.now() - end < LATE_MILLIS;
        if (isMissed && this.#waiting.size > 0 && ++this.#misses === MISSES) {
            this.#alarm();
        }
    }

    #alarm(): void {
        const abandoned = [...this.#waiting];
        this.#waiting.clear();
        this.#isSilent = true;
        this.#misses = 0;
        this.#growth *= 2;
        this.#alarmAt = this.#world.now();
        // Only an aborted request makes `fetch` close a connection. Behind a balancer, a repetition would hang on an idle one.
        for (; this.#mostWaiting > abandoned.length; this.#mostWaiting--) {
            void this.#ask(new Watchdog(undefined), this.#allowance);
        }
        this.#mostWaiting = 0;
        this.#endProbe();
        abandoned.forEach((abandon) => { abandon(); });
    }

    async #probeOnce(): Promise<void> {
        if (this.#probe === undefined) {
            const probe = (this.#probe = new Watchdog(undefined));
            await this.#ask(probe, MISSES * MOST_ALLOWANCE_MILLIS);
            this.#probe = this.#probe === probe ? undefined : this.#probe;
        }
    }

    #endProbe(): void {
        this.#probe?.close();
        this.#probe = undefined;
    }

    /** Any response will do. The request has no key, so a browser needs no preflight request. */
    async #ask(watchdog: Watchdog, millis: number): Promise<void> {
        const begin = this.#world.now();
        try {
            const response = await watchdog.within(millis, this.#world.fetch(this.#url, {cache: 'no-store', redirect: 'manual', signal: watchdog.signal}));
            this.#answered(this.#world.now() - begin);
            // The connection is kept only if the body is read.
            await watchdog.within(millis, response.arrayBuffer());
        } catch {
            // A browser reports a response that the page may not read, such as the error of a proxy, like a connection that has failed.
            if (isBrowser() && !watchdog.signal.aborted) {
                this.#answered(0);
            }
        } finally {
            watchdog.close();
        }
    }

    /** The usual round trip falls at once and rises slowly, because handshakes and pauses of this process make single ones longer. */
    #answered(millis: number): void {
        this.#roundTrip = Math.min(millis, 0.8 * (this.#roundTrip ?? millis) + 0.2 * millis);
        this.heard();
        this.#probeAt = this.#world.now() + PROBE_EVERY_MILLIS;
    }
}
