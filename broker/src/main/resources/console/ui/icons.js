import {h} from './h.js';

const CIRCLE = 'M8 1.75a6.25 6.25 0 1 0 0 12.5 6.25 6.25 0 0 0 0-12.5';

/** Lines on a square of 16 units. Each tone has a shape of its own, so that no state depends on colour. */
const PATHS = {
    good: `${CIRCLE}M5.4 8.2l1.8 1.8 3.4-3.8`,
    warn: 'M8 2 14.5 13.5h-13zM8 6.5v3M8 11.4v.1',
    bad: 'M5.4 1.75h5.2l3.65 3.65v5.2l-3.65 3.65H5.4L1.75 10.6V5.4zM6 6l4 4M10 6l-4 4',
    info: `${CIRCLE}M8 7.5V11M8 5v.1`,
    help: `${CIRCLE}M6.2 6.4a1.8 1.8 0 1 1 2.7 1.5c-.6.4-.9.6-.9 1.2M8 11.2v.1`,
    idle: `${CIRCLE}M5.5 8h5`,
    overview: 'M1.5 8.5h3L6.5 3l3 10 2-4.5h3',
    source: 'M2.75 4c0-3 10.5-3 10.5 0s-10.5 3-10.5 0v8c0 3 10.5 3 10.5 0V4M2.75 8c0 3 10.5 3 10.5 0',
    events: 'M6 3.5h8M6 8h8M6 12.5h8M2.25 3.5h.5M2.25 8h.5M2.25 12.5h.5',
    consumer: 'M2 9.5v3a1 1 0 0 0 1 1h10a1 1 0 0 0 1-1v-3M8 2v8M5 7l3 3 3-3',
    cluster: 'M6 2h4v4H6zM1.5 10h4v4h-4zM10.5 10h4v4h-4zM7 6l-3 4M9 6l3 4M5.5 12h5',
    backup: 'M2 2.75h12v3H2zM3 5.75v7.5h10v-7.5M6.5 8.5h3',
    key: 'M5 8a3 3 0 1 0 0 6 3 3 0 0 0 0-6M7.2 8.8 13.5 2.5M11.5 4.5l2 2',
    audit: 'M8 1.75 2.75 3.5v4.25c0 3 2 5.25 5.25 6.5 3.25-1.25 5.25-3.5 5.25-6.5V3.5zM6 7.8l1.5 1.5L10 6.5',
    table: 'M2.25 2.75h11.5v10.5H2.25zM2.25 6.25h11.5M6.25 2.75v10.5',
    document: 'M3.25 1.75h6l3.5 3.5v9h-9.5zM9 2v3.5h3.5M5.75 8.5h4.5M7.25 11.25h3',
    timer: 'M8 3.75a5.25 5.25 0 1 0 0 10.5a5.25 5.25 0 0 0 0-10.5M6.25 1.5h3.5M8 6.25V9h2.25',
    history: 'M2.2 8a5.8 5.8 0 1 0 1.9-4.3L2.2 5.5M2.2 2.5v3h3M8 5v3.2l2 1.3',
    copy: 'M5.5 5.5h8v8h-8zM10.5 3V2.5h-8v8H3',
    check: 'M3 8.5l3.2 3.2L13 4.5',
    close: 'M4 4l8 8M12 4l-8 8',
    plus: 'M8 3v10M3 8h10',
    pause: 'M5.5 3.5v9M10.5 3.5v9',
    play: 'M5 3l8 5-8 5z',
    lock: 'M3.5 7.5h9v6h-9zM5.5 7.5V5a2.5 2.5 0 0 1 5 0v2.5',
    arrow: 'M3 8h10M9 4l4 4-4 4',
    star: 'M8 2l1.8 3.9 4.2.5-3.1 2.9.8 4.2L8 11.4l-3.7 2.1.8-4.2L2 6.4l4.2-.5z',
    menu: 'M2.5 4h11M2.5 8h11M2.5 12h11',
};

/** @typedef {keyof typeof PATHS} IconName */

/** An icon only decorates the words beside it. @param {IconName} name */
export const icon = (name) => h('svg.icon', {'viewBox': '0 0 16 16', 'aria-hidden': true}, h('path', {d: PATHS[name]}));
