import js from '@eslint/js';
import {defineConfig, globalIgnores} from 'eslint/config';

export default defineConfig([
    globalIgnores(['target/', 'src/main/resources/console/vendor/']),
    js.configs.recommended,
    {
        rules: {
            // tsc knows the globals of browsers and of Node.js.
            'no-undef': 'off',
            'curly': 'error',
            'eqeqeq': ['error', 'always', {null: 'ignore'}],
            'max-len': ['error', {code: 140}],
            'max-lines': ['error', 400],
            'max-lines-per-function': ['error', {max: 40, skipBlankLines: true, skipComments: true}],
            'no-var': 'error',
            'prefer-const': 'error',
            'no-restricted-syntax': ['error', {
                selector: 'Identifier[name=/^(innerHTML|outerHTML|dangerouslySetInnerHTML|insertAdjacentHTML)$/]',
                message: 'The console shows all values as text.',
            }],
        },
    },
]);
