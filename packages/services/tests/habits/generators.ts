import type { Habit } from './habit.ts';

/** Counts the turns of promises, so that `seen` can tell in which one something happened. */
const TURNS = `let turns = 0; const count = () => { if (++turns < 40) queueMicrotask(count); }; queueMicrotask(count);`;

export const GENERATORS: readonly Habit[] = [
  [
    'the return of an async generator waits before finally',
    `async function* work() { try { return sleep(5).then(see('commit')); } finally { seen.push('unlock'); } }
     await work().next();`,
    ['commit', 'unlock'],
  ],
  [
    'an async generator holds a resource until its result is there',
    `async function* work() { using _ = { [Symbol.dispose]: see('unlock') };
       for (;;) return 0, [1].map(() => { return sleep(5).then(see('commit')); })[0]; }
     await work().next();`,
    ['commit', 'unlock'],
  ],
  [
    'an async generator catches the rejection that it returns',
    `const store = { async *work() { try { return Promise.reject(new Error()); } catch { return 'caught'; } } };
     return (await store.work().next()).value;`,
    'caught',
  ],
  [
    'a yield* in finally goes on after a break',
    `async function* flush() { await sleep(1); }
     async function* work() { try { yield 1; } finally { yield* flush(); seen.push('closed'); } }
     for await (const _ of work()) break;`,
    ['closed'],
  ],
  [
    'for await closes a generator whose promise is rejected',
    `function* all() { try { yield Promise.reject(new Error()); } finally { seen.push('closed'); } }
     try { for await (const _ of all()); } catch { seen.push('caught'); }`,
    ['closed', 'caught'],
  ],
  [
    'an async generator takes as many turns of promises',
    `${TURNS} async function* inner() { yield 1; } async function* all() { yield* inner(); yield* [2]; }
     for await (const _ of all()) seen.push(turns); seen.push(turns);`,
    [3, 7, 10],
  ],
  [
    'await using takes as many turns of promises',
    `${TURNS} const note = () => void seen.push(turns);
     { await using a = { [Symbol.asyncDispose]: note }, b = { [Symbol.dispose]: note }, c = null; } note();
     { await using d = null; } note();`,
    [0, 1, 2, 3],
  ],
  [
    'an AsyncDisposableStack undoes the last step first, and keeps all errors',
    `try { await using undo = new AsyncDisposableStack();
       undo.defer(async () => { seen.push(await sleep(1, 'first')); throw 'a'; });
       undo.adopt('second', async (name) => { seen.push(await sleep(5, name)); throw 'b'; });
       undo.use({ [Symbol.dispose]: see('third') });
     } catch (error) { seen.push(error.name, error.error, error.suppressed); }`,
    ['third', 'second', 'first', 'SuppressedError', 'a', 'b'],
  ],
  [
    'an AsyncDisposableStack that was moved undoes nothing',
    `const undo = new AsyncDisposableStack(); undo.defer(see('undone')); const kept = undo.move();
     await undo.disposeAsync(); seen.push(undo.disposed, kept.disposed);
     await kept.disposeAsync(); await kept.disposeAsync();
     try { kept.defer(() => {}); } catch (error) { seen.push(error.name); }`,
    [true, false, 'undone', 'ReferenceError'],
  ],
  [
    'a retry with using does not throw the error of an earlier try',
    `for (const n of [1, 2]) try { using _ = { [Symbol.dispose]() {} }; if (n === 1) throw 'busy'; } catch (error) { seen.push(error); }`,
    ['busy'],
  ],
  [
    'a retry with await using does not throw the error of an earlier try',
    `for (const n of [1, 2]) try { await using _ = { async [Symbol.asyncDispose]() {} }; if (n === 1) throw 'busy'; } catch (error) { seen.push(error); }`,
    ['busy'],
  ],
];
