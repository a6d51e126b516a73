// A tab of a headless Chromium, which reaches this machine only.
import assert from 'node:assert/strict';
import {existsSync} from 'node:fs';
import {delimiter, join} from 'node:path';
import axe from 'axe-core';
import {chromium} from 'playwright-core';
import {PATIENCE_MILLIS} from './programs.js';

/** @typedef {import('playwright-core').Page} Tab */

export function launch() {
    const executablePath = (process.env.PATH ?? '').split(delimiter)
        .flatMap((folder) => ['chromium', 'chromium-browser', 'google-chrome'].map((name) => join(folder, name))).find(existsSync);
    assert.ok(executablePath, 'these tests need Chromium on the PATH (apt-get install chromium)');
    return chromium.launch({executablePath,
        args: ['--disable-gpu', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost']});
}

/**
 * Fails if a script throws, if the content security policy refuses something, or if the page asks another host.
 * @param {import('playwright-core').Browser} browser
 * @param {string} url
 * @param {(tab: Tab) => Promise<void>} use
 */
export async function inTab(browser, url, use) {
    const context = await browser.newContext({viewport: {width: 1280, height: 900}, reducedMotion: 'reduce'});
    const tab = await context.newPage();
    tab.setDefaultTimeout(PATIENCE_MILLIS / 2);
    /** @type {string[]} */
    const faults = [];
    tab.on('pageerror', (error) => faults.push(String(error)));
    tab.on('console', (line) => line.type() === 'error' && !line.text().startsWith('Failed to load resource') && faults.push(line.text()));
    tab.on('request', (request) => new URL(request.url()).origin !== new URL(url).origin && faults.push(`asked ${request.url()}`));
    try {
        await tab.goto(url);
        await use(tab);
        assert.deepEqual(faults, []);
    } catch (cause) {
        throw new Error(`${cause}\n${faults.join('\n')}\nThe page shows:\n${await tab.locator('body').innerText()}`, {cause});
    } finally {
        await context.close();
    }
}

/** Waits for a text. @param {Tab | import('playwright-core').Locator} place @param {string | RegExp} text */
export const sees = (place, text) => place.getByText(text).filter({visible: true}).first().waitFor();

/** Uses a button or a link by keyboard. @param {Tab | import('playwright-core').Locator} place @param {string | RegExp} name */
export const press = (place, name) =>
    place.getByRole('button', {name, exact: true}).or(place.getByRole('link', {name, exact: true})).first().press('Enter');

/** @param {Tab} tab @param {string} label @param {string} text */
export const type = (tab, label, text) => tab.getByLabel(label, {exact: true}).fill(text);

/** Ticks a checkbox or chooses an alternative by keyboard. @param {Tab} tab @param {RegExp} label */
export const tick = (tab, label) => tab.getByRole('checkbox', {name: label}).or(tab.getByRole('radio', {name: label})).press('Space');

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
            const {violations} = await /** @type {typeof axe} */ (Reflect.get(window, 'axe')).run({resultTypes: ['violations']});
            const serious = violations.filter(({impact}) => impact === 'serious' || impact === 'critical');
            const overflow = document.documentElement.scrollWidth > innerWidth ? ['the page is wider than the screen'] : [];
            return [...overflow, ...serious.map(({id, nodes}) => `${id}: ${nodes[0]?.html} ${nodes[0]?.failureSummary}`)];
        });
        assert.deepEqual(found, [], `${tab.url()} at ${width} px: ${found}`);
    }
    if (process.env.PENSTOCK_SCREENSHOTS) {
        const name = `${Date.now()}${new URL(tab.url()).hash.replace(/\W+/g, '-')}.png`;
        await tab.screenshot({path: join(process.env.PENSTOCK_SCREENSHOTS, name), fullPage: true});
    }
}

/** Opens the demo's link. @param {World} world @param {Scene} scene */
export const play = (world, scene) => inTab(world.browser, world.demo().console_url, async (tab) => {
    await tab.getByRole('navigation', {name: 'Sections'}).waitFor();
    await scene(tab, world.demo());
});

/**
 * Signs in with a line of client.env.
 * @param {World} world @param {import('./programs.js').Address} node @param {(tab: Tab) => Promise<void>} use
 */
export const signIn = (world, node, use) => inTab(world.browser, node.console_url, async (tab) => {
    await type(tab, 'Key', `PENSTOCK_TOKEN='${node.token}'`);
    await press(tab, 'Sign in');
    await tab.getByRole('navigation', {name: 'Sections'}).waitFor();
    await use(tab);
});

/** The program that the page offers to copy. @param {Tab} tab @param {string} language */
export async function snippet(tab, language) {
    await press(tab.getByRole('group', {name: 'the code'}), language);
    const chosen = tab.getByRole('button', {name: language, exact: true, pressed: true});
    return tab.locator('main .code', {has: chosen}).locator('pre').innerText();
}
