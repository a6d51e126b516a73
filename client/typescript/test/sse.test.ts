import assert from 'node:assert/strict';
import {test} from 'node:test';
import {SseParser, type ServerSentEvent} from '../src/sse.js';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

function parsed(pieces: Iterable<Uint8Array>): ServerSentEvent[] {
    const parser = new SseParser();
    return [...pieces].flatMap((piece) => parser.push(piece));
}

const RESPONSE =
    'retry: 500\n: connected\n\n' +
    'id: 0000000000000007\nevent: data\ndata: [{"note":"größer 🐘"}]\n\n' +
    'id: 0000000000000008\r\nevent: control\r\ndata:{}\r\ndata: {}\r\n\r\n' +
    'data: x\r\r';
const EVENTS = [
    {type: 'data', data: '[{"note":"größer 🐘"}]', id: '0000000000000007'},
    {type: 'control', data: '{}\n{}', id: '0000000000000008'},
    {type: 'message', data: 'x', id: '0000000000000008'},
];

test('reads the same events wherever the response is cut', () => {
    const whole = bytes(RESPONSE);
    for (let cut = 0; cut <= whole.length; cut++) {
        assert.deepEqual(parsed([whole.subarray(0, cut), whole.subarray(cut)]), EVENTS, `cut at ${cut}`);
    }
    assert.deepEqual(parsed(Array.from(whole, (_, i) => whole.subarray(i, i + 1))), EVENTS);
});

test('ignores comments, unknown fields and events without data', () => {
    assert.deepEqual(parsed([bytes(': hb\n\nevent: data\n\nfoo: bar\nid\ndata\n\n')]), [{type: 'message', data: '', id: ''}]);
});

test('keeps an event back until its last line has ended', () => {
    assert.deepEqual(parsed([bytes('data: x\n')]), []);
});

test('reads an event of 16 MiB in small pieces quickly', () => {
    const data = 'é'.repeat(8 * 1024 * 1024);
    const whole = bytes(`data: ${data}\n\n`);
    const pieces = Array.from({length: Math.ceil(whole.length / 16_381)}, (_, i) => whole.subarray(i * 16_381, (i + 1) * 16_381));
    const before = process.cpuUsage();

    const [event] = parsed(pieces);

    assert.equal(event?.data.length, data.length);
    assert.equal(event.data === data, true);
    const {user, system} = process.cpuUsage(before);
    assert.ok(user + system < 5_000_000);
});
