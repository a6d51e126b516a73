// A real document, and what the database lacks for it.
import {sentence, shortened} from '../logic/format.js';
import {stringify} from '../logic/json.js';
import {script} from '../sources/report.js';
import {Code} from '../ui/code.js';
import {h} from '../ui/h.js';
import {card} from '../ui/layout.js';
import {badge, prose} from '../ui/text.js';

const SHOWN_CHARACTERS = 50_000;

/** @param {Api.DocumentPreview} preview */
export const realDocument = ({document, findings}) => (document === undefined
    ? h('p.muted', findings.some(({status, check}) => status === 'fail' || check === 'query')
        ? 'The checks say why there is no document to show.' : 'The root has no rows yet.')
    : Code({label: 'JSON', text: shortened(stringify(document, '  '), SHOWN_CHARACTERS)}));

/** @param {Pick<Api.DocumentPreview, 'findings'> | undefined} preview */
export const checks = (preview) => preview && preview.findings.length > 0 && card({title: 'Checks'},
    h('ul.findings', preview.findings.map(({status, text, sql}) => h('li', {key: text},
        badge(status === 'fail' ? {tone: 'bad', word: 'Failed'} : {tone: 'warn', word: 'Advice'}),
        h('div', h('p', prose(sentence(text))), sql.length > 0 && Code({label: 'SQL', text: script(sql)}))))));
