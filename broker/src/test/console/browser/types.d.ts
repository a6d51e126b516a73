type Tab = import('playwright-core').Page;

/** The node that serves the page, a key of the scope admin, and the URL of the suite's Postgres. */
type Target = {console_url: string; token: string; postgres: string};

/** What a person does in a tab that is signed in and shows the overview. */
type Scene = (tab: Tab, target: Target, context: import('node:test').TestContext) => Promise<void>;

/** Scenes by the names of their tests. They run in this order. */
type Suite = Record<string, Scene>;
