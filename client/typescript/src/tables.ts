import type {Matching, Metadata, OfTable} from './events.js';

interface Located {
    metadata: Pick<Metadata, 'schema' | 'table'>;
}

/** The tables of the events; any name if they have no types by table. */
type TableOf<E> = E extends OfTable<infer K> ? (unknown extends K ? string : K & string) : string;

/** The events that a pattern selects. Of those without types by table it is only known that they have a table. */
type Narrowed<E, P extends string> = E extends unknown
    ? string extends TableOf<E> | P
        ? E & {metadata: {schema: string; table: string}}
        : [TableOf<E> & Matching<P>] extends [never]
          ? never
          : E
    : never;

/** A schema and a table, each as it is or in double quotes. */
const NAME = /^("(?:[^"]|"")+"|[^".][^.]*)\.(.+)$/s;

/**
 * Tests whether an event is of a table, and narrows its type to that table's rows. Gaps and messages are of no table.
 *
 * @param table a name such as `public.orders`, or a pattern such as `tenant_*.orders`
 */
export function isOfTable<E extends Located, P extends TableOf<E> | `${string}*${string}`>(
    event: E,
    table: P,
): event is Narrowed<E, P> {
    const [, schemaPart, tablePart] = NAME.exec(table) ?? [];
    if (schemaPart === undefined || tablePart === undefined) {
        throw new TypeError(`expected a table as schema.table, such as public.orders, but got '${table}'`);
    }
    return matches(schemaPart, event.metadata.schema) && matches(tablePart, event.metadata.table);
}

/** Outside of double quotes, `*` stands for any characters. */
function matches(part: string, name: string | null): boolean {
    if (name === null) {
        return false;
    }
    if (part.startsWith('"')) {
        return part.slice(1, -1).replaceAll('""', '"') === name;
    }
    if (!part.includes('*')) {
        return part === name;
    }
    const literals = part.split('*').map((literal) => literal.replace(/[\\^$.+?()[\]{}|]/g, '\\$&'));
    return new RegExp(`^${literals.join('.*')}$`, 's').test(name);
}
