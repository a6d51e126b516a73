import {render} from 'preact';
import {App} from './shell/app.js';

render(App({}), /** @type {HTMLElement} */ (document.getElementById('app')));
