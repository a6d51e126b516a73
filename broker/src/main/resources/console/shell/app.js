// The frame around all pages.
import {useEffect, useErrorBoundary, useLayoutEffect, useRef, useState} from 'preact/hooks';
// Signing out deletes the drafts, also if no form has been opened since the page was loaded.
import '../api/drafts.js';
import {useQuery, useStore, useTask} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {session} from '../api/session.js';
import {button} from '../ui/button.js';
import {closeDialog, Dialog} from '../ui/dialog.js';
import {component, h} from '../ui/h.js';
import {empty, loaded, PageHead, working} from '../ui/layout.js';
import {Toasts} from '../ui/toasts.js';
import {Connection} from './connection.js';
import {Navigation} from './navigation.js';
import {loadAllPages, loadPage, patternOf} from './pages.js';
import {currentRoute} from './router.js';
import {SignIn} from './sign-in.js';
import {useClusterWatch, watched} from './watch.js';

const OTHER_PAGES_AFTER_MILLIS = 1000;

/** @type {Page} */
const Missing = () => [
    PageHead({title: 'No such page'}),
    empty('info', 'The console has no page at this address', 'The link may be incomplete.',
        button({label: 'Go to the overview', href: '#/'})),
];

/** @param {unknown} cause */
const broken = (cause) => [
    PageHead({title: 'This page cannot be shown'}),
    empty('warn', 'Load it again', String(cause), button({label: 'Load again', onClick: () => location.reload()})),
];

/** @type {Page} */
const CurrentPage = component(({route}) => {
    const [found, setFound] = useState(/** @type {{page: Page} | undefined} */ (undefined));
    const [failure] = useErrorBoundary((error) => console.error(error));
    useTask(async () => setFound({page: await loadPage(patternOf(route)).catch((cause) => () => broken(cause)) ?? Missing}), []);
    return failure ? broken(failure) : found ? found.page({route}) : working();
});

/** @type {Component<{}>} */
const Frame = component(() => {
    const route = useStore(currentRoute);
    const place = route.segments.join('/');
    const main = useRef(/** @type {HTMLElement | null} */ (null));
    const first = useRef(route);
    useClusterWatch();
    useEffect(() => void setTimeout(() => loadAllPages().catch(console.warn), OTHER_PAGES_AFTER_MILLIS), []);
    useLayoutEffect(() => {
        closeDialog();
        if (route !== first.current) {
            main.current?.focus();
            scrollTo(0, 0);
        }
    }, [place]);
    return h('div.frame',
        h('button.skip', {type: 'button', onClick: () => main.current?.focus()}, 'Skip to the content'),
        Navigation({route}),
        h('main', {ref: main, tabIndex: -1, class: useStore(watched).lostAt && 'stale'},
            Connection({quiet: place === ''}),
            h('div.page', CurrentPage({route, key: place}))),
        Dialog({}),
        Toasts({}));
});

/** Finds out what the key may do. @type {Component<{token: string}>} */
const Admission = component(({token}) => {
    const state = useQuery(queries.me());
    useLayoutEffect(() => {
        // The page's files load while the key is checked. If that fails, the page says so when it is shown.
        loadPage(patternOf(currentRoute.get())).catch(console.warn);
        if (state.data) {
            session.set({token, me: state.data});
        }
    }, [state.data]);
    return h('main.sign-in', loaded(state, () => working()));
});

/** @type {Component<{}>} */
export const App = component(() => {
    const {token, me, refusal} = useStore(session);
    if (token === undefined) {
        return SignIn({refusal});
    }
    return me ? Frame({key: token}) : Admission({token, key: token});
});
