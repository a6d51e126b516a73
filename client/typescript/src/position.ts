/** Where a reader stands in a stream: `-1` is the beginning, `now` the end, anything else the offset of the last event read. */
export type Position = string;

const OFFSET_DIGITS = 16;

/** An offset may lack its zeros, be a number, or come from a file with a line end. */
type Offset = string | number | bigint;

/** Where to begin. Give at most one of the two. */
export interface Start {
    /** Begin with the event at this offset, or at `earliest` or `latest`. */
    at?: Offset | undefined;
    /** Begin after the offset of the last event that you have, or after a position from `onPosition`. */
    after?: Offset | undefined;
}

/** Unlike `-1`, this position is refused if the first event is gone. */
const BEFORE_FIRST = '-000000000000001';

/** The positions from a node that are no plain offsets: that before the first event, and those with the proof of a token. */
const REPORTED = /^(-0{14}1|(-0{14}1|\d{16})_\S+)$/;

export function startOf({at, after, from}: Start & {from?: Offset | undefined}): Position {
    if ([at, after, from].filter((given) => given !== undefined).length > 1) {
        throw new TypeError("expected only one of 'at', 'after' and 'from'");
    }
    const saved = String(after ?? from).trim();
    if (REPORTED.test(saved)) {
        return saved;
    }
    const position = positionOf(at ?? after ?? from ?? 'earliest');
    if (at === undefined || !isOffset(position)) {
        return position;
    }
    return BigInt(position) === 0n ? BEFORE_FIRST : positionOf(BigInt(position) - 1n);
}

export function positionOf(from: Offset): Position {
    const text = String(from).trim();
    if (text === 'earliest') {
        return '-1';
    }
    if (text === 'latest') {
        return 'now';
    }
    if (!/^\d{1,16}$/.test(text)) {
        throw new TypeError(`expected 'earliest', 'latest' or the offset of an event, but got '${text}'`);
    }
    return text.padStart(OFFSET_DIGITS, '0');
}

/** Whether an offset is behind the position. The node of a new connection may send what the one before has sent. */
export function isAfter(offset: string, position: Position): boolean {
    return !isOffset(position) || (isOffset(offset) && offset > position);
}

function isOffset(position: Position): boolean {
    return /^\d/.test(position);
}
