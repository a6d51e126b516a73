/** What all suites share. Its members are set before the first test runs. */
interface World {
    browser: import('playwright-core').Browser;
    demo: () => import('./programs.js').DemoInfo;
    directory: string;
    /** The first port of the demo. */
    port: number;
}

/** What a person does in a tab that is signed in to the demo. */
type Scene = (tab: import('./tab.js').Tab, demo: import('./programs.js').DemoInfo) => Promise<void>;
