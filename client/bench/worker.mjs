// Handles ROWS messages of GROUP, and prints the seconds and the processor seconds of their second half.
const [group, count, client] = process.argv.slice(2);
const {PenstockClient} = await import(client);
const rows = Number(count);
const stop = new AbortController();
let handled = 0;
let begunAt, used;

await new PenstockClient().consume(group, (event) => {
    handled += Number(event.record.id > 0);
    if (handled === Math.floor(rows / 2)) {
        [begunAt, used] = [performance.now(), process.cpuUsage()];
    } else if (handled === rows) {
        const {user, system} = process.cpuUsage(used);
        console.log((performance.now() - begunAt) / 1e3, (user + system) / 1e6);
        stop.abort();
    }
}, {signal: stop.signal});
