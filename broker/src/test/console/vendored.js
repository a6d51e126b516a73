export const VENDOR = new URL('../../main/resources/console/vendor/', import.meta.url);

/** Each file of the folder vendor, with its place in a package of npm. */
export const FILES = {
    'preact.js': 'preact/dist/preact.mjs',
    'preact-hooks.js': 'preact/hooks/dist/hooks.mjs',
    'preact-license.txt': 'preact/LICENSE',
    'uplot.js': 'uplot/dist/uPlot.esm.js',
    'uplot.css': 'uplot/dist/uPlot.min.css',
    'uplot-license.txt': 'uplot/LICENSE',
    'plex-sans.woff2': '@fontsource-variable/ibm-plex-sans/files/ibm-plex-sans-latin-wght-normal.woff2',
    'plex-sans-license.txt': '@fontsource-variable/ibm-plex-sans/LICENSE',
    'plex-mono.woff2': '@fontsource/ibm-plex-mono/files/ibm-plex-mono-latin-400-normal.woff2',
    'plex-mono-license.txt': '@fontsource/ibm-plex-mono/LICENSE',
};

/** @param {string} source */
export const original = (source) => new URL(`../../../node_modules/${source}`, import.meta.url);
