// A thread that ends its process if a test does not end. vitest's own timeout cannot stop an endless loop.

import { writeSync } from 'node:fs';
import { parentPort } from 'node:worker_threads';

/** vitest fails a test after two minutes. */
const LIMIT_MINUTES = 5;

let timer: NodeJS.Timeout | undefined;

parentPort?.on('message', (test: string) => {
  clearTimeout(timer);
  timer = setTimeout(() => {
    const advice = 'npx netsplit test <lab> --solution names the line of an endless loop.';
    writeSync(2, `${test} has not ended after ${LIMIT_MINUTES} minutes. ${advice}\n`);
    process.kill(process.pid, 'SIGKILL');
  }, LIMIT_MINUTES * 60_000);
});
