// The part of a stream that a list shows. Pages from both directions and from the live end all go into the same list.

export const PAGE = 50;

/**
 * All events that the filter selects from `from` up to, but without, `to`.
 * @typedef {{events: Api.Event[], from: number, to: number, earliest: number, end: number}} Listing newest first
 */

/** @param {Api.EventPage} page @returns {Listing} */
const listingOf = ({events, scan}) =>
    ({events, from: Number(scan.from), to: Number(scan.to), earliest: Number(scan.earliest), end: Number(scan.end)});

/**
 * A page that does not touch the list replaces it if it is newer, because a list must not hide a hole.
 * @param {Listing | undefined} listing
 * @param {Api.EventPage} page
 * @param {'newest' | 'oldest'} keep which events stay if there are more than a page
 * @returns {Listing}
 */
export function merged(listing, page, keep) {
    const added = listingOf(page);
    if (listing && added.to < listing.from) {
        return listing;
    }
    const kept = listing && added.from <= listing.to ? listing : added;
    const byOffset = new Map([...added.events, ...kept.events].map((event) => [Number(event.offset), event]));
    const all = [...byOffset].sort(([one], [other]) => other - one).map(([, event]) => event);
    const events = keep === 'newest' ? all.slice(0, PAGE) : all.slice(-PAGE);
    const isCut = all.length > PAGE;
    return {
        events, earliest: added.earliest, end: Math.max(kept.end, added.end),
        from: isCut && keep === 'newest' ? Number(events.at(-1)?.offset) : Math.min(kept.from, added.from),
        to: isCut && keep === 'oldest' ? Number(events[0]?.offset) + 1 : Math.max(kept.to, added.to),
    };
}

/** Whether a search in this direction can still fill the list. @param {Listing} listing @param {'newest' | 'oldest'} keep */
export const wantsMore = ({events, from, to, earliest, end}, keep) =>
    events.length < PAGE && (keep === 'newest' ? from > earliest : to < end);
