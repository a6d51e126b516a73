// From ticked tables to a definition that is built, changed and deleted.
import assert from 'node:assert/strict';
import {api, sql, until} from './programs.js';
import {onTheDemo} from './suite.js';
import {assertAccessible, press, pressAndConfirm, sees, tick, type, unfold, wasTold} from './tab.js';

/** @param {Tab} tab @param {Target} demo */
async function define(tab, demo) {
    await sql(demo.postgres, `create table artists (id bigint primary key, name text, fee int);
        create table albums (id int primary key, title text, artist_id bigint references artists);
        create table tracks (id int primary key, album_id int not null references albums, title text);
        grant select on artists, albums, tracks to public;
        alter publication penstock add table artists, albums, tracks;
        insert into artists values (9007199254740993, '<b>Nina</b>', 7);
        insert into albums values (1, 'Pastel', 9007199254740993);
        insert into tracks values (1, 1, 'Opening')`);
    await press(tab, 'Documents');
    await press(tab, 'Define documents');
    await type(tab, 'Name', 'album_docs');
    await tab.getByLabel('Root table').selectOption('public.albums');
    await tick(tab, /^artists/);
    await tick(tab, /^tracks/);
    await sees(tab.getByRole('complementary'), /9007199254740993[^]*<b>Nina<\/b>[^]*Opening/);
    await sees(tab, 'CREATE INDEX CONCURRENTLY ON "public"."tracks" ("album_id");');
    await unfold(tab, 'Columns of artists');
    await tick(tab, /^name$/);
    await assertAccessible(tab);
    await press(tab, 'Build the documents');
    await sees(tab, /^Live$/);
    await sees(tab.getByRole('table', {name: 'Joins'}), 'albums.id = tracks.album_id');
    await assertAccessible(tab);
}

onTheDemo('the console with documents', {
    async 'should show a real document of the ticked tables, build it, change it and delete it'(tab, demo) {
        await define(tab, demo);

        await sql(demo.postgres, 'alter publication penstock drop table tracks', 'update albums set title = \'Blues\'');
        await press(tab, 'Publish public.tracks');
        await unfold(tab, 'Run it as another role');
        await type(tab, 'Role', 'postgres');
        await press(tab, 'Add the table');
        await sees(tab, /^Live$/);

        await press(tab, 'Edit');
        await tick(tab, /^tracks/);
        await unfold(tab, 'Join a table without a foreign key');
        await type(tab, 'Join', 'tracks on title = title as namesakes');
        await press(tab, 'Add the join');
        await sees(tab.getByRole('complementary'), '"namesakes": []');
        await press(tab, 'Build the documents');
        await sees(tab.getByRole('table', {name: 'Joins'}), 'namesakes');
        assert.deepEqual((await api(demo, 'GET', 'documents/album_docs')).with, ['artists (name)', 'tracks on title = title as namesakes']);

        await press(tab, 'documents.album_docs');
        await sees(tab.getByRole('table'), 'album_docs');
        await tab.goBack();
        await pressAndConfirm(tab, 'Delete');
        await sees(tab, 'No documents are defined');
    },

    async 'should add a timer, show its next rows and its missing index, hold an old row back, pause it and delete it'(tab, demo) {
        await sql(demo.postgres, `create table concerts (name text primary key, starts_at timestamptz);
            grant select on concerts to public;
            alter publication penstock add table concerts;
            insert into concerts values ('<b>Late</b>', now() + '9d'), ('Early', now() + '8d')`);
        await press(tab, 'Timers');
        await press(tab, 'Add a timer');
        await type(tab, 'Name', 'doors');
        await tab.getByLabel('Table', {exact: true}).selectOption('public.concerts');
        await type(tab, 'Due', 'starts_at - 1h');
        await sees(tab.getByRole('complementary'), 'name=Early');
        await assertAccessible(tab);
        await press(tab, 'Add the timer');
        await sees(tab, /^Live$/);
        await sees(tab.getByRole('table', {name: 'Next rows'}), /name=Early[^]*name=<b>Late<\/b>/);
        await sees(tab, 'CREATE INDEX CONCURRENTLY ON "public"."concerts" ("starts_at");');
        await sql(demo.postgres, 'insert into concerts values (\'<b>Old</b>\', \'2020-01-01\')');
        await sees(tab, 'name=<b>Old</b>');
        await assertAccessible(tab);
        await pressAndConfirm(tab, 'Dismiss the rows');
        await until('no held rows', async () => (await api(demo, 'GET', 'timers/doors')).held === 0);
        await wasTold(tab, 'still held are dismissed.');
        await press(tab, 'Pause');
        await sees(tab, /^Paused$/);
        await pressAndConfirm(tab, 'Delete');
        await sees(tab, 'There are no timers');
        await assertAccessible(tab);
    },
});
