// The nodes of a submission run in one process. An object that all of them can change would replace the network and the disk.

import { expect, test } from 'vitest';
import { gradeWithHandler } from './with-handler.ts';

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

test('a node in the jail finds no object through which to reach the others', async () => {
  const graded = await gradeWithHandler(
    "throw new Error('changeable: [' + changeable(this) + ']');",
    SEARCH,
  );
  expect(/changeable: \[[\w,]*\]/.exec(JSON.stringify(graded))?.[0]).toBe('changeable: []');
});
