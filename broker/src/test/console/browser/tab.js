// A tab of a headless Chromium, which reaches this machine only.
import assert from 'node:assert/strict';
import {existsSync} from 'node:fs';
import {delimiter, join} from 'node:path';
import axe from 'axe-core';
import {chromium} from 'playwright-core';
import {PATIENCE_MILLIS, until} from './programs.js';

/** The headless shell is preferred, because it does not spend processor time on a window that nobody sees. */
export function launch() {
    const executablePath = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome']
        .flatMap((name) => (process.env.PATH ?? '').split(delimiter).map((folder) => join(folder, name))).find(existsSync);
    assert.ok(executablePath, 'these tests need Chromium on the PATH (apt-get install chromium)');
    return chromium.launch({executablePath,
        args: ['--disable-gpu', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost']});
}

/** @type {WeakMap<Tab, string>} the only origin that each tab may ask */
const origins = new WeakMap();

/** Loads the console, unless the tab has that of this origin already. @param {Tab} tab @param {string} url */
export async function open(tab, url) {
    const {origin, hash} = new URL(url);
    if (origins.get(tab) === origin) {
        await visit(tab, hash);
    } else {
        await tab.goto('about:blank');
        origins.set(tab, origin);
        await tab.goto(url);
    }
}

/** Opens a link with its key, or else signs in with a line of client.env. @param {Tab} tab @param {Target} target */
export async function signIn(tab, {console_url: link, token}) {
    await open(tab, link);
    if (!link.includes('#key=')) {
        await type(tab, 'Key', `PENSTOCK_TOKEN='${token}'`);
        await press(tab, 'Sign in');
    }
    await tab.getByRole('navigation', {name: 'Sections'}).waitFor();
}

/** Runs in the page, and keeps each toast after it has gone. */
const RECORD_TOASTS = `window.toastsOfScene = new Map();
    new MutationObserver(() => document.querySelectorAll('.toast').forEach((toast) =>
        toastsOfScene.set(toast, {tones: [...toast.classList], text: toast.textContent})))
        .observe(document, {childList: true, subtree: true})`;

/** Leaves no message, no page and no polling for the next scene. */
const SIGN_OUT = `document.querySelectorAll('.toast [aria-label=Dismiss]').forEach((button) => button.click());
    import('./api/session.js').then(({signOut}) => signOut()).then(() => toastsOfScene.clear())`;

/**
 * Returns a function that plays one scene after the other in the same tab, because a new tab costs more than most scenes. A scene
 * fails if a script throws, if the content security policy refuses something, or if the page asks another host.
 * @param {import('playwright-core').Browser} browser
 * @returns {(scene: (tab: Tab) => Promise<void>) => Promise<void>}
 */
export function stage(browser) {
    /** @type {string[]} */
    const faults = [];
    /** @type {Tab | undefined} */
    let kept;
    async function newTab() {
        const tab = await (await browser.newContext({viewport: {width: 1280, height: 900}, reducedMotion: 'reduce'})).newPage();
        tab.setDefaultTimeout(PATIENCE_MILLIS);
        await tab.addInitScript(RECORD_TOASTS);
        tab.on('pageerror', (error) => faults.push(String(error)));
        tab.on('console', (line) => line.type() === 'error' && !/^Failed to load resource/.test(line.text()) && faults.push(line.text()));
        return tab.on('request', (request) => new URL(request.url()).origin !== origins.get(tab) && faults.push(`asked ${request.url()}`));
    }
    return async (scene) => {
        const tab = kept ??= await newTab();
        try {
            await scene(tab);
            await tab.evaluate(SIGN_OUT);
            await tab.getByRole('button', {name: 'Sign in'}).waitFor();
            assert.deepEqual(faults, []);
        } catch (cause) {
            kept = undefined;
            const shown = await tab.locator('body').innerText().finally(() => tab.context().close());
            throw new Error(`${cause}\n${faults.splice(0).join('\n')}\nThe page shows:\n${shown}`, {cause});
        }
    };
}

/**
 * Waits for a text outside the toasts. A toast does not count, because it passes, and may be about an earlier state.
 * @param {Tab | import('playwright-core').Locator} place @param {string | RegExp} text
 */
export const sees = (place, text) =>
    place.getByText(text).locator('xpath=self::*[not(ancestor::*[@class="toasts"])]').filter({visible: true}).first().waitFor();

/**
 * Waits until the scene has had this toast, even if it has gone since. That shows only what the page has said. To know that something has
 * happened, ask the API.
 * @param {Tab} tab @param {string | RegExp} text @param {Tone} [tone]
 */
export const wasTold = (tab, text, tone) => until(`the toast ${text}`, async () => {
    /** @type {{tones: string[], text: string}[]} */
    const toasts = await tab.evaluate('[...toastsOfScene.values()]');
    return toasts.some((toast) => (!tone || toast.tones.includes(tone))
        && (typeof text === 'string' ? toast.text.includes(text) : text.test(toast.text)));
});

/**
 * Waits until a control takes the focus and is ready. Playwright sends keys also if it is behind a dialog, and they are lost then.
 * @param {import('playwright-core').Locator} control
 */
async function reach(control) {
    await until(`the focus on ${control}`, () => control.evaluate((element) => {
        element.focus();
        return element === document.activeElement && !element.matches('[aria-busy=true], [aria-disabled=true]');
    }));
    return control;
}

/** Uses a button or a link by keyboard. @param {Tab | import('playwright-core').Locator} place @param {string | RegExp} name */
export const press = async (place, name) =>
    (await reach(place.getByRole('button', {name, exact: true}).or(place.getByRole('link', {name, exact: true})).first())).press('Enter');

/** Presses a button of the dialog. @param {Tab} tab @param {string} name */
export const confirm = (tab, name) => press(tab.getByRole('dialog'), name);

/** @param {Tab} tab @param {string} name of the button in the page and of that in its dialog */
export const pressAndConfirm = (tab, name) => press(tab, name).then(() => confirm(tab, name));

/** @param {Tab} tab @param {string} summary */
export const unfold = async (tab, summary) => (await reach(tab.getByText(summary))).press('Enter');

/** @param {Tab} tab @param {string} label @param {string} text */
export const type = async (tab, label, text) => (await reach(tab.getByLabel(label, {exact: true}))).fill(text);

/** Ticks a checkbox or chooses an alternative by keyboard. @param {Tab} tab @param {RegExp} label */
export const tick = async (tab, label) =>
    (await reach(tab.getByRole('checkbox', {name: label}).or(tab.getByRole('radio', {name: label})))).press('Space');

/** @param {Tab} tab @param {string} view */
export const visit = (tab, view) => tab.evaluate((fragment) => (location.hash = fragment), view);

/**
 * In both themes axe-core finds nothing serious, and on a phone nothing is wider than the screen. If PENSTOCK_SCREENSHOTS names a
 * directory, it gets a picture of the page.
 * @param {Tab} tab
 */
export async function assertAccessible(tab) {
    if (!await tab.evaluate(() => 'axe' in window)) {
        await tab.evaluate(axe.source);
    }
    for (const [colorScheme, width] of /** @type {const} */ ([['dark', 390], ['light', 1280]])) {
        await tab.emulateMedia({colorScheme});
        await tab.setViewportSize({width, height: 900});
        const found = await tab.evaluate(async () => {
            // A violation has the impact of its rule, so the lesser rules need not run. Only the internal list names their impacts.
            const checker = /** @type {typeof axe & {_audit: {rules: axe.Rule[]}}} */ (Reflect.get(window, 'axe'));
            const lesser = checker._audit.rules.filter(({impact}) => impact === 'minor' || impact === 'moderate');
            const rules = Object.fromEntries(lesser.map(({id}) => [id, {enabled: false}]));
            const {violations} = await checker.run({rules, resultTypes: ['violations'], selectors: false});
            const overflow = document.documentElement.scrollWidth > innerWidth ? ['the page is wider than the screen'] : [];
            return [...overflow, ...violations.map(({id, nodes}) => `${id}: ${nodes[0]?.html} ${nodes[0]?.failureSummary}`)];
        });
        assert.deepEqual(found, [], `${tab.url()} at ${width} px: ${found}`);
    }
    if (process.env.PENSTOCK_SCREENSHOTS) {
        const name = `${Date.now()}${new URL(tab.url()).hash.replace(/\W+/g, '-')}.png`;
        await tab.screenshot({path: join(process.env.PENSTOCK_SCREENSHOTS, name), fullPage: true});
    }
}

/** The node carries out the next change at this path, but its answer is lost. @param {Tab} tab @param {string} path */
export const loseAnswer = (tab, path) => tab.route(`**/v1/${path}`, async (route) => {
    if (route.request().method() === 'GET' || route.request().postData()?.includes('dry_run')) {
        return route.continue();
    }
    await route.fetch();
    return route.abort();
});

/** @param {Tab} tab @param {string} url of the database @param {string} name of the source */
export async function connectTo(tab, url, name) {
    await press(tab, 'Connect a database');
    await type(tab, 'Connection string', url);
    await type(tab, 'Name of the source', name);
    await press(tab, 'Check the database');
    await press(tab, 'Choose tables');
}

/** @param {Tab} tab */
export const generateKey = (tab) => press(tab, 'Generate a key').then(() => sees(tab, 'The code below contains your new key.'));

/** The program that the page offers to copy. @param {Tab} tab @param {string} language */
export async function snippet(tab, language) {
    await press(tab.getByRole('group', {name: 'the code'}), language);
    const chosen = tab.getByRole('button', {name: language, exact: true, pressed: true});
    return tab.locator('main .code', {has: chosen}).locator('pre').innerText();
}
