// Reads messages and writes receipts in the form of docs/internals/compact-form.md.

/** What is needed of a message to complete the next one. */
export interface Whole {
    receipt: string;
    event: {offset: string; metadata: {commit_ordinal: number; context?: unknown}};
}

type Own = [id: string, record: unknown, changes: unknown, unchanged: unknown, key: unknown];
export type Abbreviated = Own | [...Own, action: string, ordinal: number, lsn: string, timestamp: string, xid: number | null];

export function completed<M extends Whole>(items: readonly (M | Abbreviated)[]): M[] {
    let last: M;
    let receipt: Receipt;
    return items.map((item) => {
        if (Array.isArray(item)) {
            return (last = after(last, item, `${receipt.run}${++receipt.place}`));
        }
        receipt = parsed(item.receipt);
        return (last = item);
    });
}

function after<M extends Whole>(before: M, item: Abbreviated, receipt: string): M {
    const [id, record, changes, unchanged, key] = item;
    const {event} = before;
    const offset = nextOffset(event.offset);
    const metadata = {...event.metadata, key, commit_ordinal: event.metadata.commit_ordinal + 1};
    if (metadata.context !== undefined) {
        metadata.context = structuredClone(metadata.context);
    }
    const next = {...event, id, offset, record, changes, unchanged, metadata};
    if (item.length !== 5) {
        Object.assign(next, {action: item[5]});
        Object.assign(metadata, {commit_ordinal: item[6], commit_lsn: item[7], commit_timestamp: item[8], xid: item[9]});
    }
    return {...before, receipt, event: next};
}

/** Counts on in the text, because 16 digits can be too many for a number, and a `BigInt` is slow. */
function nextOffset(offset: string): string {
    const digit = Number(offset.at(-1));
    return digit < 9 ? `${offset.slice(0, -1)}${digit + 1}` : String(BigInt(offset) + 1n).padStart(offset.length, '0');
}

/** `RUN.7` has the run `RUN.` and the place 7. The place is NaN if the receipt belongs to no run. */
interface Receipt {
    run: string;
    place: number;
}

function parsed(receipt: string): Receipt {
    const end = receipt.indexOf('.') + 1;
    return {run: receipt.slice(0, end), place: end === 0 ? NaN : Number(receipt.slice(end))};
}

/** Joins consecutive receipts of a run. */
export function ranges(receipts: readonly string[]): string[] {
    const joined: string[] = [];
    let first = '';
    let last: Receipt | undefined;
    for (const text of receipts) {
        const receipt = parsed(text);
        if (receipt.run === last?.run && receipt.place === last.place + 1) {
            joined[joined.length - 1] = `${first}-${receipt.place}`;
        } else {
            joined.push(first = text);
        }
        last = receipt;
    }
    return joined;
}
