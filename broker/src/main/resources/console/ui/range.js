import {href} from '../logic/address.js';
import {tabs} from './layout.js';

/** The time that the charts of a view cover. @param {Route} route */
export const rangeOf = (route) => (route.query.range === '1h' ? '1h' : '10m');

/** @param {Route} route */
export const rangeSwitch = (route) => tabs('Time range', [['10m', '10 min'], ['1h', '1 hour']].map(([range, title = '']) =>
    ({title, href: href(route.segments, {...route.query, range}), current: range === rangeOf(route)})), 'segments');
