// The nodes of a submission run in one process. An object that all of them can change would replace the network and the disk.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { gradeSubmission } from '@netsplit/grader';
import { expect, test } from 'vitest';
import { testsOf } from '../course/edited-reference.ts';

const LAB = 'first-contact';
const LAB_DIR = resolve(import.meta.dirname, '../../labs', LAB);

/** Each expression gives an object that the node's own code has not made. */
const SEARCH = `
declare const $evaluated: any;
function thrownBy(act: () => unknown): any {
  try { act(); } catch (error) { return Object.getPrototypeOf(error); }
}
function callerOfGetter(node: any): unknown {
  let caller;
  function get(): never { caller = get.caller; throw 1; }
  thrownBy(() => node.send('s1', Object.defineProperty({}, 'kind', { get, enumerable: true })));
  return caller;
}
function changeable(node: any): string[] {
  const ofStack = thrownBy(() => {
    const error = { name: Symbol() };
    Error.captureStackTrace(error);
    return (error as any).stack;
  });
  const outerObject = Object.getPrototypeOf(Object.getPrototypeOf(ofStack)).constructor;
  const found = {
    console: console.log,
    context: Object.getPrototypeOf($evaluated.present()),
    refusedEffect: thrownBy(() => node.setTimer('t', -1)),
    refusedValue: thrownBy(() => node.send('s1', 1n)),
    caller: callerOfGetter(node),
    ofStack,
    outerArray: outerObject.keys({}).constructor,
    outerGlobal: thrownBy(() => { throw Object.create(outerObject.constructor('return this')()); }),
    iteratorHelper: Object.getPrototypeOf([].values().drop(0)),
    overridable: {}.toString,
    stackSetter: Object.getOwnPropertyDescriptor(new Error(), 'stack')!.set,
    outerOverridable: outerObject.prototype.toString,
    outerIterator: outerObject.keys({}).values().constructor,
    outerString: outerObject('').constructor,
  };
  return Object.entries(found).flatMap(([name, one]) => (Object.isFrozen(one) ? [] : [name]));
}`;

test('a node in the jail finds no object through which to reach the others', async ({
  onTestFinished,
}) => {
  const submission = mkdtempSync(join(tmpdir(), 'netsplit-shared-'));
  onTestFinished(() => rmSync(submission, { recursive: true }));
  const code = readFileSync(join(LAB_DIR, 'solution/index.ts'), 'utf8').replace(
    /override onRequest.*/,
    "$& throw new Error('changeable: [' + changeable(this) + ']');",
  );
  writeFileSync(join(submission, 'index.ts'), code + SEARCH);
  const tests = (await testsOf(LAB)).slice(0, 1);
  const graded = await gradeSubmission({
    submission,
    lab: LAB,
    labDir: LAB_DIR,
    tests,
    seeds: [1],
    runs: 1,
    samples: 0,
  });
  expect(/changeable: \[[\w,]*\]/.exec(JSON.stringify(graded))?.[0]).toBe('changeable: []');
});
