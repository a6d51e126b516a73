// Fills a list of events, and follows the end of its stream.
import {useRef, useState} from 'preact/hooks';
import {pause, useTask} from '../api/hooks.js';
import {asApiError, send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {merged, PAGE, wantsMore} from '../logic/listing.js';

const LIVE_PAUSE_MILLIS = 1000;

/** @typedef {import('../logic/listing.js').Listing} Listing */

/**
 * @typedef {object} Search
 * @property {string} stream
 * @property {Api.Filter} filter
 * @property {QueryValues} start the offset, time or LSN of the first request
 * @property {'newest' | 'oldest'} keep `newest` searches backwards
 * @property {boolean} live
 * @property {boolean} [once] ends the search for older events after one request
 */

/** Reads the pages of one search. */
class Reader {
    /** @type {Listing | undefined} */
    listing;

    /** @param {Search} search @param {AbortSignal} signal @param {(state: Loaded<Listing>) => void} show @param {() => boolean} isHeld */
    constructor(search, signal, show, isHeld) {
        this.search = search;
        this.signal = signal;
        this.show = show;
        this.isHeld = isHeld;
    }

    /** Repeats the request through an election. Undefined if the search has ended. @param {QueryValues} query */
    async read(query) {
        const {stream, filter, keep} = this.search;
        while (!this.signal.aborted) {
            try {
                const page = await send(queries.events(stream, filter, {limit: PAGE, ...query}), {signal: this.signal});
                this.listing = merged(this.listing, page, keep);
                this.show({data: this.listing, error: undefined});
                return page;
            } catch (thrown) {
                const error = asApiError(thrown);
                this.show({data: this.listing, error});
                if (!error.passes) {
                    return undefined;
                }
                await pause(LIVE_PAUSE_MILLIS);
            }
        }
        return undefined;
    }

    /** @param {() => boolean} isStopped */
    async run(isStopped) {
        const {start, keep, live, once} = this.search;
        const order = keep === 'newest' ? 'desc' : 'asc';
        let page = await this.read({order, ...start});
        if (page && live) {
            void this.follow();
        }
        while (!once && page?.next && this.listing && wantsMore(this.listing, keep) && !this.signal.aborted) {
            await pause(isStopped() ? 200 : 0);
            page = isStopped() ? page : await this.read({order, at: page.next});
        }
    }

    /** While more than a page arrives between two requests, it asks for the newest page, so that it never falls behind. */
    async follow() {
        let isFlooded = false;
        while (this.listing && !this.signal.aborted) {
            await pause(LIVE_PAUSE_MILLIS);
            if (!this.isHeld()) {
                const top = this.listing.to;
                const page = await this.read(isFlooded ? {order: 'desc'} : {order: 'asc', at: top, wait: '10s'});
                if (!page) {
                    return;
                }
                isFlooded = /** @type {boolean} */ (isFlooded ? Number(page.scan.from) > top : !page.scan.complete);
            }
        }
    }
}

/** @param {Search} search @param {() => boolean} isHeld whether new events have to wait, because somebody is about to click on one */
export function useListing(search, isHeld) {
    const id = JSON.stringify(search);
    const [state, setState] = useState(/** @type {Partial<Loaded<Listing>> & {id?: string}} */ ({}));
    const [stoppedId, setStoppedId] = useState('');
    const isStopped = useRef(false);
    isStopped.current = stoppedId === id;
    useTask((signal) => new Reader(search, signal, (shown) => signal.aborted || setState({...shown, id}), isHeld)
        .run(() => isStopped.current), [id]);
    const {data, error} = state.id === id ? state : {};
    return {data, error, stopped: isStopped.current, stop: (/** @type {boolean} */ stop) => setStoppedId(stop ? id : '')};
}
