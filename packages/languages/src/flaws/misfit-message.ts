// No compiler holds a program's messages against the lab's types. Tests that read a misspelled field blame something else.

import { shown } from '../program.ts';
import { type Definition, type Field, fixedValue, type Shape } from '../starter/shape.ts';
import type { Life } from './life-record.ts';

type Types = ReadonlyMap<string, Definition>;
type Fields = Readonly<Record<string, unknown>>;

/** Describes the first message or response that has a kind of the lab's type for it, but not the fields of that kind. */
export function misfitMessage(
  lives: readonly Life[],
  definitions: readonly Definition[],
): string | undefined {
  const types = new Map(definitions.map((definition) => [definition.name, definition]));
  // Only a union tells its messages by their kinds. A struct of this name may serve a single part of its lab.
  const readsMessages = types.get('Message')?.kind === 'union';
  const readsResponses = isToldByKinds(types.get('Response'), types);
  for (const { id, events } of lives) {
    for (const effect of events.flatMap(({ answer }) => answer.effects)) {
      if (effect.do === 'respond' && readsResponses) {
        const why = misfitOfNamed(effect.response, 'Response', 'response', types);
        if (why !== undefined)
          return `First give your responses the lab's types. ${id} responded with ${shown(effect.response)}, where ${why}.`;
      }
      if (!('message' in effect && readsMessages)) continue;
      const why = misfitOfNamed(effect.message, 'Message', 'message', types);
      if (why !== undefined)
        return `First give your messages the lab's types, because the tests read them. ${id} sent ${shown(effect.message)}, where ${why}.`;
    }
  }
  return undefined;
}

function isToldByKinds(type: Definition | undefined, types: Types): boolean {
  if (type?.kind === 'union')
    return type.members.every((member) => isToldByKinds(types.get(member), types));
  return type?.kind === 'struct' && type.fields.some((field) => fixedValue(field) !== undefined);
}

function misfit(value: unknown, shape: Shape, path: string, types: Types): string | undefined {
  const unless = (fits: boolean, expected: string): string | undefined =>
    fits ? undefined : `${path} is ${shown(JSON.stringify(value))} instead of ${expected}`;
  switch (shape.kind) {
    case 'text':
      return unless(typeof value === 'string', 'a text');
    case 'integer':
    case 'number':
      return unless(typeof value === 'number', 'a number');
    case 'boolean':
      return unless(typeof value === 'boolean', 'true or false');
    case 'nullable':
      return value === null ? undefined : misfit(value, shape.of, path, types);
    case 'list':
      return Array.isArray(value)
        ? value.map((item, at) => misfit(item, shape.of, `${path}[${at}]`, types)).find(Boolean)
        : unless(false, 'a list');
    case 'named':
      return misfitOfNamed(value, shape.name, path, types);
    default:
      return undefined;
  }
}

function misfitOfNamed(
  value: unknown,
  name: string,
  path: string,
  types: Types,
): string | undefined {
  const type = types.get(name);
  if (type?.kind === 'alias') return misfit(value, type.shape, path, types);
  if (type === undefined || typeof value !== 'object' || value === null) return undefined;
  const object = value as Fields;
  if (type.kind === 'struct')
    return type.fields.map((field) => misfitOfField(object, field, path, types)).find(Boolean);
  const misspelled = misspelledKind(object, type.members, types);
  if (misspelled !== undefined) return misspelled;
  const misfits = type.members
    .filter((member) => isMeantAs(object, types.get(member)))
    .map((member) => misfitOfNamed(object, member, path, types));
  return misfits.includes(undefined) ? undefined : misfits[0];
}

/** Finds a kind that differs from one of the lab only in its spelling, as the name of a variant in Rust does. */
function misspelledKind(
  { kind }: Fields,
  members: readonly string[],
  types: Types,
): string | undefined {
  const kinds = members
    .map((member) => types.get(member))
    .flatMap((type) => (type?.kind === 'struct' ? type.fields : []))
    .filter(({ name }) => name === 'kind')
    .map(fixedValue);
  if (typeof kind !== 'string' || kinds.includes(kind)) return undefined;
  const meant = kinds.find((one) => lettersOf(String(one)) === lettersOf(kind));
  return meant === undefined ? undefined : `the kind '${kind}' has to be spelled '${meant}'`;
}

/** Whether an object has the fixed values of a struct, such as its kind, if only under other names. */
function isMeantAs(object: Fields, type: Definition | undefined): boolean {
  if (type?.kind !== 'struct') return false;
  return type.fields.every((field) => {
    const fixed = fixedValue(field);
    const candidates = field.name in object ? [object[field.name]] : Object.values(object);
    return fixed === undefined || candidates.includes(fixed);
  });
}

function misfitOfField(
  object: Fields,
  { name, shape, isOptional }: Field,
  path: string,
  types: Types,
): string | undefined {
  const value = object[name];
  // Many programs write null for an absent field, and most tests take it for one.
  if (value === null && isOptional) return undefined;
  if (value !== undefined) return misfit(value, shape, `${path}.${name}`, types);
  const misspelled = Object.keys(object).find((key) => lettersOf(key) === lettersOf(name));
  if (misspelled !== undefined) return `'${misspelled}' has to be spelled '${name}'`;
  return isOptional || shape.kind === 'nullable' ? undefined : `${path}.${name} is missing`;
}

const lettersOf = (name: string): string => name.replace(/[-_]/g, '').toLowerCase();
