// A figure over time, with its values also as a table. A gap in the samples stays a gap.
import {useEffect, useRef, useState} from 'preact/hooks';
import Plot from 'uplot';
import {useStore} from '../api/hooks.js';
import {timestamp} from '../logic/format.js';
import {component, h} from './h.js';
import {preferences} from './preferences.js';
import {table} from './table.js';

const HEIGHT = 164;
const FONT = '11px "Plex Sans", sans-serif';

/** The lines differ in their dashes too, as their samples in the legend do. */
const DASHES = [[], [5, 3], [1.5, 3]];

/**
 * @typedef {object} Props
 * @property {string} title
 * @property {number[]} times in seconds since 1970
 * @property {{title: string, values: Api.Column | undefined}[]} lines at most three
 * @property {(value: number | null | undefined) => string} format
 */

/** @param {number} seconds */
const timeOfDay = (seconds) => timestamp(seconds * 1000, preferences.get().utc).slice(11, 19);

/** @param {HTMLElement} box @param {Props} props @param {(index: number | undefined) => void} onPoint @returns {Plot.Options} */
function optionsFor(box, {lines, format}, onPoint) {
    // A canvas knows no variables, so it takes the colours from the legend at each drawing.
    const colour = (/** @type {number} */ line) => getComputedStyle(box.parentElement?.querySelectorAll('.sample')[line] ?? box).color;
    const axis = {font: FONT, stroke: () => getComputedStyle(box).color, ticks: {show: false}};
    const grid = {width: 1, stroke: () => getComputedStyle(box).borderTopColor};
    return {
        width: box.clientWidth, height: HEIGHT, legend: {show: false}, padding: [10, 16, 0, 0],
        cursor: {y: false, drag: {x: false}, points: {size: 7}},
        scales: {y: {range: (_, __, most) => [0, most > 0 ? most * 1.15 : 1]}},
        hooks: {setCursor: [(plot) => onPoint(plot.cursor.idx ?? undefined)]},
        axes: [
            {...axis, size: 26, space: 70, grid: {show: false}, incrs: [60, 120, 300, 600, 900, 1800],
                values: (_, times) => times.map((time) => timeOfDay(time).slice(0, 5))},
            {...axis, size: 58, space: 34, grid, values: (_, values) => values.map(format)},
        ],
        series: [{}, ...lines.map((_, line) => ({
            stroke: () => colour(line), width: 1.75, dash: DASHES[line]?.map((length) => length * devicePixelRatio),
            fill: line === 0 ? () => colour(0).replace(')', ', 0.1)') : undefined,
            points: {show: false, size: 4, fill: () => colour(line), filter: lonePoints},
        }))],
    };
}

/** A sample between two gaps has no line, so it gets a dot. @param {Plot} plot @param {number} series */
function lonePoints(plot, series) {
    const values = [...plot.data[series] ?? []];
    return values.flatMap((value, index) => (value != null && values[index - 1] == null && values[index + 1] == null ? [index] : []));
}

/** @param {Props} props */
const dataOf = ({times, lines}) => /** @type {Plot.AlignedData} */ ([times, ...lines.map(({values}) => values ?? times.map(() => null))]);

/** Draws the lines into the element of the returned reference. @param {Props} props @param {(index: number | undefined) => void} onPoint */
function usePlot(props, onPoint) {
    const box = useRef(/** @type {HTMLDivElement | null} */ (null));
    const [plot, setPlot] = useState(/** @type {Plot | undefined} */ (undefined));
    const chosen = useStore(preferences);
    useEffect(() => setPlot(box.current ? new Plot(optionsFor(box.current, props, onPoint), [], box.current) : undefined), []);
    useEffect(() => {
        const resize = new ResizeObserver(() => box.current && plot?.setSize({width: box.current.clientWidth, height: HEIGHT}));
        if (box.current) {
            resize.observe(box.current);
        }
        return () => {
            resize.disconnect();
            plot?.destroy();
        };
    }, [plot]);
    useEffect(() => {
        plot?.setData(dataOf(props));
    }, [plot, props.times, chosen]);
    return box;
}

/** @param {Props} props */
const asTable = ({title, times, lines, format}) => h('div.scrolling', {tabIndex: 0},
    table(title, [...times.keys()].reverse(), String, [
        {title: 'Time', cell: (index) => timeOfDay(times[index] ?? 0)},
        ...lines.map((line) => ({title: line.title, cell: (/** @type {number} */ index) => format(line.values?.[index])})),
    ]));

/** The newest sample can still be on its way from the leader. @param {Api.Column | undefined} values */
export const latest = (values) => values?.slice(-2).findLast((value) => value !== null);

/** @type {Component<Props>} */
export const Chart = component((props) => {
    const {title, times, lines, format} = props;
    const [point, setPoint] = useState(/** @type {number | undefined} */ (undefined));
    const [tabular, setTabular] = useState(false);
    const box = usePlot(props, setPoint);
    const isEmpty = lines.every(({values}) => !values?.some((value) => value !== null));
    return h('section.card.chart',
        h('header',
            h('h2', title, point !== undefined && h('span.muted', ` at ${timeOfDay(times[point] ?? 0)}`)),
            h('button.link', {'type': 'button', 'aria-label': `${title} as a table`, 'aria-pressed': tabular,
                'onClick': () => setTabular(!tabular)}, 'Table')),
        h('dl.legend', lines.map(({title: name, values}) =>
            h('div', h('dt', h('span.sample'), name), h('dd', format(point === undefined ? latest(values) : values?.[point]))))),
        tabular && asTable(props),
        h('div.plot', {'ref': box, 'hidden': tabular, 'aria-hidden': true,
            'class': times.length === 0 ? 'unread' : isEmpty ? 'blank' : ''}));
});
