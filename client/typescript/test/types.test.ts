// The compiler checks these: each line below `@ts-expect-error` must be an error.
import {test} from 'node:test';
import {isOfTable, type ChangeEvent, type EventOf, type PenstockClient} from '../src/index.js';

interface Tables {
    'public.orders': {id: number; status: string};
    'public.users': {id: number; email: string};
    'audit.log': {entry: string};
}

const use = (...values: unknown[]): number => values.length;

test('types of rows follow the tables and actions that are asked for', () => {
    const check = async (client: PenstockClient<Tables>, untyped: PenstockClient): Promise<void> => {
        for await (const event of client.stream('main', {tables: ['public.orders'], actions: ['insert', 'delete']})) {
            if (event.action === 'insert') {
                const status: string = event.record.status;
                // @ts-expect-error a column of another table
                use(status, event.record.email);
            } else if (event.action === 'delete') {
                // @ts-expect-error perhaps only the key is there
                event.record.status.trim();
            }
            // @ts-expect-error not asked for
            use(event.action === 'update');
        }
        for await (const event of client.stream('main', {actions: ['schema']})) {
            use(event.action === 'schema' && event.record.changes[0]?.kind);
        }
        for await (const event of client.stream('main', {tables: ['public.*']})) {
            // @ts-expect-error not asked for
            use(event.action === 'schema');
            if (event.action === 'insert') {
                const id: number = event.record.id;
                // @ts-expect-error not in the schema
                use(id, event.record.entry);
            }
        }
        // @ts-expect-error no such table
        client.stream('main', {tables: ['public.order']});
        await client.consume<'audit.log'>('audit', (event) => event.action === 'insert' && event.record.entry.trim());
        await untyped.consume('any', (event) => event.action === 'insert' && event.record.whatever);
        untyped.stream('main', {tables: ['public.anything', 'audit.*']});
    };
    use(check);
});

test('an event is narrowed by its table', () => {
    const check = (event: EventOf<Tables>): void => {
        if (isOfTable(event, 'public.orders')) {
            // @ts-expect-error a gap is of no table
            use(event.action === 'gap');
            if (event.action === 'insert') {
                // @ts-expect-error a column of another table
                use(event.record.status.trim(), event.record.email);
            }
        } else if (event.action === 'update' && isOfTable(event, '*.users')) {
            use(event.record.email.trim());
        } else if (event.action === 'update') {
            use(event.record.entry.trim());
        } else if (event.action === 'gap') {
            use(event.record.reason.trim());
        }
        // @ts-expect-error no such table
        isOfTable(event, 'public.order');
    };
    use(check);
});

test('a test for a table excludes nothing from an event without types', () => {
    const check = (event: EventOf<Record<string, Record<string, unknown>>>, plain: ChangeEvent): void => {
        if (isOfTable(event, 'public.orders')) {
            use(event.action === 'insert' && event.record.status, event.metadata.table.trim());
        } else {
            use(event.action === 'insert' && event.record.email);
        }
        if (isOfTable(plain, 'public.orders')) {
            use(plain.action === 'insert' && plain.record.status);
        } else {
            use(plain.action === 'insert' && plain.record.email);
        }
    };
    use(check);
});

test('events that a program makes itself need no mark of their table', () => {
    const check = (event: ChangeEvent<Tables['public.users']>): EventOf<Tables, 'public.users'> => event;
    use(check);
});

test('patterns select the types of all tables that they match', () => {
    const check = async (client: PenstockClient<{'tenant_a.orders': {id: number}; 'public.log': {entry: string}}>): Promise<void> => {
        for await (const event of client.stream('main', {tables: ['tenant_*.orders'], actions: ['insert']})) {
            use(event.action === 'insert' && event.record.id.toFixed());
        }
    };
    use(check);
});
