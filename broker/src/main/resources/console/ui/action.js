// Buttons and forms that change something. Each shows its equivalent command, and says why a key may not use it.
import {useRef} from 'preact/hooks';
import {refresh, useSettled} from '../api/hooks.js';
import {send, timeoutOf} from '../api/http.js';
import {me} from '../api/session.js';
import {refusal} from '../logic/scopes.js';
import {commandLine} from '../logic/shell.js';
import {button} from './button.js';
import {Code, equivalent} from './code.js';
import {closeDialog, openDialog} from './dialog.js';
import {form} from './form.js';
import {component, h} from './h.js';
import {problem, working} from './layout.js';
import {announceFailure, useRunner} from './runner.js';
import {toast} from './toasts.js';

/** @typedef {import('./button.js').Button} Button */
/** @typedef {import('../logic/outcomes.js').Statement} Statement */

const SLOW_MILLIS = 3000;

/** @param {Button} props */
export const adminButton = (props) => button({...props, refusal: refusal(me(), ['admin']) ?? props.refusal});

/** Says what came of an action, and has the page show its effect. @param {Api.Action<unknown>} action @param {Statement} statement */
export function announce(action, statement) {
    const {tone, text} = typeof statement === 'string' ? {tone: /** @type {Tone} */ ('good'), text: statement} : statement;
    toast(tone, text, Code({label: 'Command line', text: commandLine(action.command, action.program)}));
    refresh();
}

/** @type {Component<Button & {task: () => Promise<unknown>}>} */
const TaskButton = component(({task, ...props}) => {
    const {busy, run} = useRunner();
    const onClick = () => run(() => task().catch(announceFailure));
    return adminButton({...props, busy, onClick});
});

/**
 * For an action that destroys nothing, and runs at once.
 * @template T
 * @param {Button} props
 * @param {Api.Action<T>} action
 * @param {(result: T) => Statement} done
 */
export const actionButton = (props, action, done) => TaskButton({...props, task: async () => announce(action, done(await send(action)))});

/** An action whose preview is refused would be refused too. @param {Loaded<unknown>} preview */
export const obstacleOf = ({error}) => (error && !error.passes ? 'This would fail, for the reason above.' : undefined);

/** @typedef {(error: import('../api/http.js').ApiError | undefined) => Child} FailureView */

/**
 * @type {Component<{action: Api.Action<unknown> | undefined, label: string, look?: Button['look'], task: import('./runner.js').Task,
 *     failure?: FailureView, obstacle?: string}>}
 */
const TaskForm = component(({action, label, look = 'primary', task, failure = problem, obstacle, children}) => {
    const {busy, error, run} = useRunner();
    const isSpent = useRef(false);
    isSpent.current ||= Boolean(error?.isUndecided && action?.once);
    const refused = isSpent.current ? 'It could happen twice. Close this dialog, and look whether it has happened.'
        : obstacle ?? (action ? undefined : 'Complete the fields first.');
    const isSlow = useSettled(busy, SLOW_MILLIS) && busy;
    const submit = () => (obstacle || isSpent.current ? undefined : run(task));
    return form(submit, children, action && !obstacle && equivalent(action), failure(error),
        isSlow && action && working(`No answer has arrived yet. The console waits for up to ${timeoutOf(action) / 60_000} minutes.`),
        h('footer.actions', button({label: 'Cancel', onClick: closeDialog}), button({label, look, busy, refusal: refused})));
});

/**
 * The form of a dialog.
 * @template T
 * @param {object} props
 * @param {Api.Action<T> | undefined} props.action undefined while the fields are not valid
 * @param {string} props.label of the button that sends it
 * @param {Button['look']} [props.look]
 * @param {(result: T) => Statement | Promise<Statement>} props.done returns what to announce
 * @param {(result: T) => void} [props.next] runs after the dialog is closed
 * @param {FailureView} [props.failure] shows a refusal
 * @param {string} [props.obstacle] why the action cannot be sent, whatever the fields have
 * @param {(action: Api.Action<T>) => Promise<void>} [props.guard] runs first, and throws if the dialog is out of date
 * @param {...Child} fields
 */
export const actionForm = ({action, label, look, done, next, failure, guard, obstacle}, ...fields) => TaskForm({
    action, label, look, failure, obstacle,
    async task(isShown) {
        if (action) {
            await guard?.(action);
            const result = await send(action);
            const text = await done(result);
            if (isShown()) {
                closeDialog();
            }
            next?.(result);
            announce(action, text);
        }
    },
}, ...fields);

/**
 * @template T
 * @typedef {{question: string, consequence: Child, action: Api.Action<T>, done: (result: T) => Statement | Promise<Statement>,
 *     next?: (result: T) => void, guard?: () => Promise<void>}} Confirmation
 */

/** @template T @param {Button} props @param {Confirmation<T>} confirmation */
const ask = ({label, look}, {question, consequence, ...rest}) =>
    openDialog(question, actionForm({...rest, label, look}, h('p', consequence)));

/** For an action that asks first. @template T @param {Button} props @param {Confirmation<T>} confirmation */
export const confirmButton = (props, confirmation) => adminButton({...props, onClick: () => ask(props, confirmation)});

/** For one that must read something before it can ask. @template T @param {Button} props @param {() => Promise<Confirmation<T>>} prepare */
export const preparedButton = (props, prepare) => TaskButton({...props, task: async () => ask(props, await prepare())});

/** For an action whose dialog has fields. @param {Button} props @param {string} title @param {Child} content */
export const dialogButton = (props, title, content) => adminButton({...props, onClick: () => openDialog(title, content)});
