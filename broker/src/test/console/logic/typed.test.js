import assert from 'node:assert/strict';
import {it} from 'node:test';
import {bareKey} from '../../../main/resources/console/logic/events.js';
import {isFound} from '../../../main/resources/console/logic/names.js';
import {storableUrl} from '../../../main/resources/console/logic/shell.js';

it('should take the spaces of psql and the quotes of SQL from a key', () => {
    assert.deepEqual([' ann  ', '\'O\'\'Neil\'', '"a"', '{"id":1}'].map(bareKey), ['ann', 'O\'Neil', 'a', '{"id":1}']);
});

it('should find a table whose name is typed with quotes', () => {
    assert.ok(isFound('public.v1.Items', ' "public"."v1.items" '));
});

it('should store no password of a connection string', () => {
    assert.equal(storableUrl('psql \'postgresql://ann:hunter2@db:5432/shop?sslmode=require\''),
        'postgresql://ann@db:5432/shop?sslmode=require');
    for (const pasted of ['postgres://ann:hunter2', 'postgres://ann:p@hunter2@db/shop', 'postgres://ann:a/hunter2@db/shop',
        'postgres://db/shop?password=hunter2', 'host=db password=hunter2', 'postgres://ann@db/shop\nPGPASSWORD=hunter2']) {
        assert.doesNotMatch(storableUrl(pasted), /hunter2/, pasted);
    }
});
