// Watches the cluster for all pages, and notes what happens to it.
import {pause, useTask} from '../api/hooks.js';
import {asApiError, send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {happenings, leaderOf} from '../logic/health.js';
import {allows} from '../logic/scopes.js';
import {store} from '../logic/store.js';
import {toast} from '../ui/toasts.js';

const CALM_MILLIS = 2000;
const TROUBLED_MILLIS = 700;

/** Alerts change slowly, and all open consoles together should cost a node little. */
const ROUNDS_FOR_ALERTS = 3;
const TIMEOUT_MILLIS = 6000;
const KEPT_HAPPENINGS = 20;

/**
 * @typedef {object} Watched
 * @property {Api.Cluster} [cluster] as it was last seen
 * @property {Api.Alert[]} [alerts]
 * @property {string} [lostAt] since when the node that serves this page does not answer
 * @property {{at: string, tone: Tone, text: string}[]} log newest first
 */

/** @type {import('../logic/store.js').Store<Watched>} */
export const watched = store({log: []});

/** @param {Api.Cluster | undefined} cluster @param {Api.Alert[] | undefined} alerts */
function seen(cluster, alerts) {
    const before = watched.get();
    const news = cluster && before.cluster ? happenings(before.cluster, cluster) : [];
    if (before.lostAt) {
        news.unshift({tone: 'good', text: `${cluster?.node ?? 'The node'} answers this page again.`});
    }
    news.forEach(({tone, text}) => toast(tone, text));
    const at = new Date().toISOString();
    watched.set({cluster, alerts, log: [...news.map((item) => ({...item, at})).reverse(), ...before.log].slice(0, KEPT_HAPPENINGS)});
}

/** @param {AbortSignal} signal @param {boolean} withAlerts */
async function look(signal, withAlerts) {
    const options = {signal, timeoutMillis: TIMEOUT_MILLIS};
    try {
        const [cluster, alerts] = await Promise.all([
            allows(me().scopes, 'monitor') ? send(queries.cluster(), options) : send(queries.me(), options).then(() => undefined),
            withAlerts ? send(queries.alerts(), options).then((response) => response.alerts, () => undefined) : watched.get().alerts,
        ]);
        seen(cluster, alerts);
    } catch (thrown) {
        if (!signal.aborted && asApiError(thrown).passes) {
            watched.set({...watched.get(), lostAt: watched.get().lostAt ?? new Date().toISOString()});
        }
    }
}

export function useClusterWatch() {
    useTask(async (signal) => {
        watched.set({log: []});
        for (let calmRounds = 0; !signal.aborted;) {
            await look(signal, calmRounds % ROUNDS_FOR_ALERTS === 0);
            const {cluster, lostAt} = watched.get();
            const isTroubled = lostAt || (cluster && !leaderOf(cluster));
            calmRounds = isTroubled ? 0 : calmRounds + 1;
            await pause(isTroubled ? TROUBLED_MILLIS : CALM_MILLIS);
        }
    }, []);
}
