import { advising, replace } from './advice.ts';
import { MISSING_GLOBALS, MISSING_MEMBERS } from './ambient.ts';
import { guardDates } from './dates.ts';
import { freezeEverything } from './freeze.ts';
import { LOGARITHMS } from './logarithms.ts';
import { power } from './power.ts';
import { structuredClone } from './structured-clone.ts';

/** Globals that give the same result on every machine. All others are removed. */
const GLOBALS: ReadonlySet<string> = new Set(
  (
    'Object Function Array Number parseFloat parseInt Infinity NaN undefined Boolean String Symbol ' +
    'Date RegExp Error AggregateError EvalError RangeError ReferenceError SyntaxError TypeError ' +
    'URIError SuppressedError globalThis JSON Math ArrayBuffer Uint8Array Int8Array Uint16Array Int16Array ' +
    'Uint32Array Int32Array Float32Array Float64Array Uint8ClampedArray BigUint64Array ' +
    'BigInt64Array DataView Map BigInt Set WeakMap WeakSet Iterator Proxy Reflect decodeURI ' +
    'decodeURIComponent encodeURI encodeURIComponent isFinite isNaN'
  ).split(' '),
);

const LANGUAGE = "it depends on the machine's language";

/**
 * Makes this realm repeatable: code behaves the same in every run, and can keep state only in a node's fields. Removed globals
 * throw an error that names the replacement; objects that all nodes share are frozen.
 *
 * @param stackTraceLimit the same for every host, because the lines that are found in an error's stack depend on it
 * @param shared the host's own objects that all nodes can reach
 */
export function harden(stackTraceLimit: number, shared: readonly unknown[] = []): void {
  Error.stackTraceLimit = stackTraceLimit;
  guardMembers();
  guardDates();
  guardLocales();
  forgetMatches();
  limitGlobals();
  replace(globalThis, 'structuredClone', structuredClone);
  replace(Math, 'pow', power);
  for (const [name, logarithm] of Object.entries(LOGARITHMS)) replace(Math, name, logarithm);
  compareInEnglish();
  freezeEverything([globalThis, ...shared]);
}

/**
 * Freezes the language's own objects in the realm around a hardened one. Node.js formats stacks there, so code can provoke an
 * error of that realm, and reach these objects through it. The process must also forbid code from text.
 */
export function hardenOuterRealm(): void {
  forgetMatches();
  const names = [...GLOBALS].filter((name) => name !== 'globalThis');
  freezeEverything(names.map((name) => (globalThis as Record<string, unknown>)[name]));
}

function guardMembers(): void {
  for (const [owner, members] of Object.entries(MISSING_MEMBERS)) {
    const object = (globalThis as Record<string, unknown>)[owner] as object;
    for (const [name, advice] of Object.entries(members)) {
      replace(object, name, advising(`${owner}.${name}`, advice));
    }
  }
}

function guardLocales(): void {
  const typedArray: unknown = Object.getPrototypeOf(Uint8Array.prototype);
  const prototypes = [Object, Array, Number, BigInt, String, Date].map(
    (builtIn) => builtIn.prototype,
  );
  for (const prototype of [...prototypes, typedArray as object]) {
    for (const name of Object.getOwnPropertyNames(prototype)) {
      if (name.startsWith('toLocale')) {
        const instead = name.replace('Locale', '').replace(/^to(Date|Time)String$/, 'toISOString');
        replace(prototype, name, advising(name, `${LANGUAGE}: use ${instead}()`));
      }
    }
  }
}

/** `localeCompare` ignores the language that it is given, too: an unknown one would stand for the machine's. */
function compareInEnglish(): void {
  const { localeCompare } = String.prototype;
  function inEnglish(
    this: string,
    other: string,
    _language?: unknown,
    options?: Intl.CollatorOptions,
  ): number {
    return localeCompare.call(this, other, 'en', options);
  }
  replace(String.prototype, 'localeCompare', inEnglish);
}

/** Removes `RegExp.$1` and similar properties, which would show a node the last match of another. */
function forgetMatches(): void {
  const kept = ['length', 'name', 'prototype', 'escape'];
  for (const key of Object.getOwnPropertyNames(RegExp)) {
    if (!kept.includes(key)) Reflect.deleteProperty(RegExp, key);
  }
}

function limitGlobals(): void {
  for (const name of Object.getOwnPropertyNames(globalThis)) {
    if (!GLOBALS.has(name)) Reflect.deleteProperty(globalThis, name);
  }
  for (const [name, advice] of Object.entries(MISSING_GLOBALS)) {
    // A getter, so that every use throws: `process.env` as well as `setTimeout(…)`.
    Object.defineProperty(globalThis, name, { get: advising(name, advice), configurable: true });
  }
}
