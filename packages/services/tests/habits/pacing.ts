import type { Habit } from './habit.ts';

export const PACING: readonly Habit[] = [
  [
    'debounce runs the last call for all',
    `const save = util.debounce(async (n) => { seen.push('saves ' + n); return sleep(1, n); }, 60);
     const first = save(1); await sleep(40); const last = save(2); await sleep(40);
     seen.push(save.pendingCount, save.pending === last);
     const both = await Promise.all([first, last]); seen.push(...both, save.pending);`,
    [2, true, 'saves 2', 2, 2, null],
  ],
  [
    'debounce can run the first call at once',
    `const save = util.debounce((n) => seen.push(n), 20, { leading: true });
     save(1); save(2); save(3); seen.push('waits'); await sleep(50); save(4);`,
    [1, 'waits', 3, 4],
  ],
  [
    'debounce flushes and cancels',
    `const save = util.debounce((n) => seen.push(n), 20);
     save(1); save.flush(); save(2); const last = save(3); save.cancel('why');
     await last.catch((e) => seen.push(e.name, e.cause)); await sleep(40);`,
    [1, 'AbortError', 'why'],
  ],
  [
    'debounce can reject earlier calls',
    `const save = util.debounce((n) => n, 5, { rejectOnCancel: true });
     return (await Promise.allSettled([save(1), save(2)])).map((one) => one.value ?? one.reason.name);`,
    ['AbortError', 2],
  ],
  [
    'a signal ends debounce and throttle',
    `const signal = AbortSignal.timeout(5), save = util.debounce(see('saved'), 50, { signal }), send = util.throttle(see('sent'), 1, 50, { signal });
     const early = await Promise.allSettled([save(), send(), send()]), late = await Promise.allSettled([save(), send()]);
     await sleep(70); seen.push(...[...early, ...late].map(({ reason }) => reason?.cause.name ?? 'done'));`,
    ['sent', 'TimeoutError', 'done', 'TimeoutError', 'TimeoutError', 'TimeoutError'],
  ],
  ['debounce refuses a fraction', `util.debounce(() => {}, 0.5);`, 'ERR_OUT_OF_RANGE'],
  [
    'throttle counts in fixed or rolling windows',
    `const times = async (strict) => { const began = Date.now(), send = util.throttle(() => Math.round((Date.now() - began) / 100), 2, 200, { strict });
     const first = send(); await sleep(100); return (await Promise.all([first, send(), send(), send(), send()])).join(); };
     return Promise.all([times(false), times(true)]);`,
    ['0,1,2,2,4', '0,1,2,3,4'],
  ],
  [
    'throttle limits the calls that run, and those that wait',
    `const send = util.throttle(async (n) => { seen.push(n); await sleep(5); seen.push(-n); }, 9, 1000, { concurrency: 1, maxPending: 1 });
     const all = [send(1), send(2), send(3)]; seen.push([send.activeCount, send.pendingCount, send.hasImmediateCapacity()].join());
     const [, , { reason }] = await Promise.allSettled(all); seen.push(reason.code);`,
    [1, '1,1,false', -1, 2, -2, 'ERR_THROTTLED'],
  ],
  [
    'throttle drops a call without an unhandled rejection',
    `const send = util.throttle((n) => seen.push(n), 1, 20, { overflow: 'drop' });
     send(1); send(2); await sleep(40); send(3);`,
    [1, 3],
  ],
  [
    'throttle begins afresh after cancel',
    `const send = util.throttle((n) => seen.push(n), 1, 500);
     send(1); const second = send(2); send.cancel(); send(3); await second.catch((e) => seen.push(e.name));`,
    [1, 3, 'AbortError'],
  ],
];
