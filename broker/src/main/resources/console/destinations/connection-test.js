// A button that tries the destination of a webhook or a sink, and the outcome for as long as the settings stay the same.
import {useState} from 'preact/hooks';
import {send} from '../api/http.js';
import {adminButton} from '../ui/action.js';
import {equivalent} from '../ui/code.js';
import {component, h} from '../ui/h.js';
import {disclosure, notice, problem} from '../ui/layout.js';
import {useRunner} from '../ui/runner.js';

/** @type {Component<{action: Api.Action<Api.TestResult>, label: string, describe: (result: Api.TestResult) => Child}>} */
export const ConnectionTest = component(({action, label, describe}) => {
    const {busy, error, run} = useRunner();
    const [last, setLast] = useState(/** @type {{action: string, result: Api.TestResult} | undefined} */ (undefined));
    const id = JSON.stringify(action);
    const result = last?.action === id && !busy && !error && last.result;
    const onClick = () => run(async () => setLast({action: id, result: await send(action)}));
    return [
        h('div.actions', adminButton({label, icon: 'arrow', busy, onClick})),
        problem(error),
        result && [notice(!result.ok ? 'bad' : result.warnings ? 'warn' : 'good', describe(result)),
            disclosure('Show the equivalent command', equivalent(action))],
    ];
});
