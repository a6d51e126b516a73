// The list of events, one event and the history of a row, also with values that are meant to do harm.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {api, sql} from './programs.js';
import {onTheDemo} from './suite.js';
import {assertAccessible, press, sees, type, visit} from './tab.js';

onTheDemo('the console with events', {
    async 'should follow new events, page in both directions and filter'(tab, demo) {
        await visit(tab, '#/events?tables=public.order_items');
        await sees(tab, 'Live');
        await sql(demo.postgres, 'insert into order_items (id, sku) select n, \'sku-\' || n || \'.\' from generate_series(1, 120) n');
        const newest = tab.getByRole('row').nth(1);
        await sees(newest, 'sku-120.');
        await press(tab, 'Older');
        await sees(newest, 'sku-70.');
        await tab.reload();
        await sees(newest, 'sku-70.');
        await press(tab, 'Newer');
        await sees(newest, 'sku-120.');
        await type(tab, 'Expression', 'record.id == 7');
        await press(tab, 'Search');
        await sees(newest, 'sku-7.');
        await assertAccessible(tab);
        await press(newest, /^Event/);
        await sees(tab, 'The transaction has 120 events.');
        await assertAccessible(tab);
    },

    async 'should say why a consumer did not get a row'(tab, demo) {
        await api(demo, 'POST', 'groups', {name: 'large-orders', filter: {tables: ['public.orders'], where: 'record.amount > 100'},
        accept: ['missing_old_values']});
        await sql(demo.postgres, 'insert into orders (id, status, amount) values (42, \'new\', 19.90)',
            `do $$ begin perform pg_logical_emit_message(true, 'penstock:context', '{"user":"ann"}');
                update orders set status = 'paid' where id = 42; end $$`);
        await visit(tab, '#/events?tables=public.orders');
        await sees(tab, 'paid');
        await press(tab, 'Row history');
        await sees(tab, 'Why did my consumer not get row 42?');
        await type(tab, 'Table', 'orders');
        await type(tab, 'Key', '42');
        await press(tab, 'Find the row');
        await sees(tab, '2 versions');
        await sees(tab, 'Context: {"user":"ann"}');
        await sees(tab.locator('del'), 'new');
        await sees(tab.locator('ins'), 'paid');
        await sees(tab.getByRole('listitem').filter({hasText: 'large-orders'}), 'record.amount > 100');
        await assertAccessible(tab);
        await type(tab, 'Key', '43');
        await press(tab, 'Find the row');
        await sees(tab, 'The stream has no event of this row');
    },

    async 'should show the columns of a table and its migrations'(tab, demo) {
        await sql(demo.postgres, 'alter table orders add gift boolean', 'insert into orders (id) values (78)');
        await visit(tab, '#/tables');
        await type(tab, 'Search the tables', 'ORD');
        await press(tab, 'public.orders');
        await sees(tab, 'The column gift was added with the type boolean.');
        await sees(tab.getByRole('table', {name: 'Columns'}), 'gift');
        await assertAccessible(tab);
        await sql(demo.postgres, 'alter table orders drop gift', 'delete from orders where id = 78');
    },

    async 'should show markup, links, controls of direction and 64-bit ids as they are'(tab, demo) {
        const [markup, link] = ['<script>alert(1)</script><img src=x>', 'javascript:alert(1)'];
        await sql(demo.postgres, `insert into customers (id, name, email) values (9007199254740993, '${markup}', '${link}\u202egpj.exe')`);
        await visit(tab, '#/events?tables=public.customers');
        await press(tab.getByRole('row', {name: /9007199254740993/}), /^Event/);
        await sees(tab.getByRole('heading'), 'public.customers 9007199254740993');
        await sees(tab, markup);
        await sees(tab, link);
        await tab.getByTitle('U+202E').first().waitFor();
        assert.equal(await tab.locator('main :is(script, img, a[href^="javascript"])').count(), 0);
        await press(tab, 'History of this row');
        await sees(tab, '1 version');
    },

    async 'should cut an event of 16 MiB, and download all of it'(tab, demo) {
        const size = 16 * 1024 * 1024 - 2000;
        await sql(demo.postgres, `insert into orders (id, note) values (77, repeat('x', ${size}))`);
        await visit(tab, '#/events?tables=public.orders');
        await press(tab.getByRole('row', {name: /16 MiB/}), /^Event/);
        await sees(tab, 'This event has 16 MiB, so you see only the beginning of note.');
        assert.ok((await tab.content()).length < 200_000);
        const [download] = await Promise.all([tab.waitForEvent('download'), press(tab, 'Download')]);
        assert.equal(JSON.parse(readFileSync(await download.path(), 'utf8')).record.note.length, size);
    },
});
