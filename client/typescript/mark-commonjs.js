// Node.js and TypeScript take the format of a file from the nearest package.json, and ours says that all are ES modules.
import {writeFileSync} from 'node:fs';
import {URL} from 'node:url';

writeFileSync(new URL('dist/cjs/package.json', import.meta.url), '{"type": "commonjs", "sideEffects": false}\n');
