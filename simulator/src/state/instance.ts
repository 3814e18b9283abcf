// An instance of a class counts as data if its own fields are its whole state.

import { isOwner } from './owner.ts';

/** The key under which traces, hashes and searches find the name of an instance's class. */
export const CLASS_KEY = '@class';

/** Marks a class without state, such as that of `this.disk`. A copy of a node keeps the same object. */
export const STATELESS: unique symbol = Symbol.for('netsplit.stateless');

const verdicts = new WeakMap<object, boolean>();

/**
 * Whether instances with this prototype keep all their state in their own fields. A built-in class such
 * as `Date` hides its state, and so does a class with `#` members. Their subclasses do, too.
 */
export function isOpenClass(prototype: object): boolean {
  if (STATELESS in prototype) return true;
  let isOpen = verdicts.get(prototype);
  if (isOpen === undefined) {
    isOpen = sourcesOf(prototype).every((text) => /^class\b/.test(text) && !usesPrivate(text));
    verdicts.set(prototype, isOpen);
  }
  return isOpen;
}

export function hasPrivateMembers(value: object): boolean {
  const prototype = Object.getPrototypeOf(value) as object | null;
  return prototype !== null && sourcesOf(prototype).some(usesPrivate);
}

/**
 * The own fields of an instance, with the name of its class: two classes may have the same fields. A
 * reference back to the node has the name `this`, and no fields.
 */
export function fieldsOfInstance(instance: object): Record<string, unknown> {
  if (isOwner(instance)) return { [CLASS_KEY]: 'this' };
  return { [CLASS_KEY]: className(instance), ...instance };
}

/** esbuild puts an underscore before the name of a class that refers to itself. */
export function className(instance: object): string {
  return String(instance.constructor?.name).replace(/^_/, '');
}

/** Only the source of a class shows its private members: each has a use after a dot, and a declaration without one. */
function usesPrivate(source: string): boolean {
  const declared = new Set(source.match(/(?<!\.)#[\p{ID_Continue}$]+/gu));
  return source.match(/(?<=\.)#[\p{ID_Continue}$]+/gu)?.some((name) => declared.has(name)) ?? false;
}

/** The source of a prototype's class, and of each base class below `Object`. */
function sourcesOf(prototype: object): string[] {
  const type: unknown = Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value;
  const source = typeof type === 'function' ? Function.prototype.toString.call(type) : '';
  const base = Object.getPrototypeOf(prototype) as object | null;
  const isLast = base === null || Object.hasOwn(base, 'isPrototypeOf');
  return isLast ? [source] : [source, ...sourcesOf(base)];
}
