import {useState} from 'preact/hooks';
import {signIn} from '../api/session.js';
import {tokenIn} from '../logic/address.js';
import {button} from '../ui/button.js';
import {Field, form} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {notice} from '../ui/layout.js';
import {mono} from '../ui/text.js';
import {brand} from './navigation.js';

const MALFORMED = 'A key has an id and a secret with a dot between them, and no spaces. Please paste all of it.';

/** @type {Component<{refusal?: string}>} */
export const SignIn = component(({refusal}) => {
    const [pasted, setPasted] = useState('');
    const [malformed, setMalformed] = useState(false);
    function submit() {
        const token = tokenIn(pasted);
        setMalformed(token === undefined);
        if (token) {
            signIn(token);
        }
    }
    const reason = malformed ? MALFORMED : refusal;
    return h('main.sign-in', h('div.card',
        brand(),
        h('h1', 'Sign in'),
        form(submit,
            Field({
                label: 'Key', type: 'password', value: pasted, onInput: setPasted, required: true, autofocus: true, code: true,
                placeholder: 'id.secret',
                hint: ['The administrator’s key is ', mono('PENSTOCK_TOKEN'), ' in the file ', mono('client.env'), ' that ',
                    mono('penstock init'), ' wrote.'],
            }),
            reason && notice('bad', reason),
            button({label: 'Sign in', look: 'primary'})),
        h('p.hint', 'The key stays in this tab until you close it, and is sent only to this node.')));
});
