import {startNode, type NodeOptions} from './node.js';

export interface VitestSettings {
    globalSetup: string[];
    env: {DATABASE_URL: string, THROWAWAY_RESOURCES: string, THROWAWAY_OPTIONS?: string};
    fileParallelism: false;
    testTimeout: number;
    hookTimeout: number;
}

/** The node says after 30 seconds what it waits for, and a test must live to hear it. */
const TIMEOUT_MILLIS = 60_000;

/** Returns the settings with which Vitest starts a node, gives the tests its database as `DATABASE_URL`, and runs one file after the other. */
export function vitestSettings({databaseUrl = '', resources = 'resources.yaml', options = []}: NodeOptions): VitestSettings {
    return {
        globalSetup: ['penstock-client/testing'],
        env: {DATABASE_URL: databaseUrl, THROWAWAY_RESOURCES: resources, THROWAWAY_OPTIONS: JSON.stringify(options)},
        fileParallelism: false,
        testTimeout: TIMEOUT_MILLIS,
        hookTimeout: TIMEOUT_MILLIS,
    };
}

/** Only Vitest calls this, as the global setup that {@link vitestSettings} names. */
export function setup({config: {env}}: {config: VitestSettings}): Promise<() => Promise<void>> {
    const options = JSON.parse(env.THROWAWAY_OPTIONS ?? '[]') as string[];
    return startNode({databaseUrl: env.DATABASE_URL, resources: env.THROWAWAY_RESOURCES, options});
}
