// Set-up of the labs' tests on their references. These would start a thread for each of some 150,000 guarded calls, which takes a
// third of their time. A reference does not hang, so one thread watches whole tests instead.

import { Worker } from 'node:worker_threads';
import { letBeWatched, ThreadWatch } from '@netsplit/harness';
import { afterAll, beforeEach } from 'vitest';

letBeWatched(new ThreadWatch().signs);
const watcher = new Worker(new URL('watcher.ts', import.meta.url), { execArgv: [] });

// oxlint-disable-next-line unicorn/require-post-message-target-origin -- it is a thread, and no window
beforeEach(({ task }) => watcher.postMessage(`${task.file.name}: ${task.name}`));
afterAll(() => watcher.terminate());
