import { expect, test } from 'vitest';
import type { Service } from '../src/index.ts';
import { FETCH_CLASSES } from './habits/fetch-classes.ts';
import { GENERATORS } from './habits/generators.ts';
import { PRELUDE } from './habits/habit.ts';
import { HEADERS } from './habits/headers.ts';
import { HTTP } from './habits/http.ts';
import { MODULES } from './habits/modules.ts';
import { PACING } from './habits/pacing.ts';
import { SOCKETS } from './habits/sockets.ts';
import { WAITING } from './habits/waiting.ts';
import { running, serviceOf } from './service-in.ts';

const HABITS = [
  ...HTTP,
  ...FETCH_CLASSES,
  ...GENERATORS,
  ...HEADERS,
  ...MODULES,
  ...PACING,
  ...SOCKETS,
  ...WAITING,
];

/** One bundle serves all tests. */
let service: Service | undefined;

test.each(HABITS)('as in Node.js, %s', async (name, _body, result) => {
  service ??= await serviceOf(`${PRELUDE}
    import { here } from '@netsplit/services/here';
    const habits = { ${HABITS.map(([key, body]) => `async '${key}'() { ${body}; return seen; }`).join()} };
    here.onRequest((name) => habits[name]().catch((error) => error.code ?? error.name));
  `);
  expect(running(service, { count: 1 }).ask('n1', name)).toEqual(result);
});
