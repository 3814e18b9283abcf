// Import this before loading a lab, in each process or thread: it makes TypeScript run as it is, and resolves our packages for labs
// outside this repository.
import { registerHooks } from 'node:module';
import { register } from 'tsx/esm/api';
import { load, resolve } from './own-packages.mjs';

// Node.js only strips types. A lab or a test program may also have enums, and imports without an ending.
register();
// Registered after tsx, and therefore asked first.
registerHooks({ resolve, load });
