/** Plain data, as in JSON: inputs, outputs and states. */
export type Value =
  | string
  | number
  | boolean
  | null
  | readonly Value[]
  | { readonly [key: string]: Value };

/**
 * Turns a value into text. Two values have the same text exactly if they are equal: keys of objects are
 * sorted, and values that JSON cannot tell apart (`undefined`, `NaN`, bigint) have different texts.
 */
export function textOf(value: unknown): string {
  switch (typeof value) {
    case 'string':
      return JSON.stringify(value);
    case 'bigint':
      return `${value}n`;
    case 'object':
      break;
    default:
      return String(value);
  }
  if (value === null) return 'null';
  if (Array.isArray(value)) return `[${value.map(textOf).join(',')}]`;
  let text = '';
  for (const key of Object.keys(value).sort()) {
    const field = (value as Fields)[key];
    if (field === undefined) continue;
    text += `${text === '' ? '' : ','}${JSON.stringify(key)}:${textOf(field)}`;
  }
  return text === '' ? textWithoutFields(value) : `{${text}}`;
}

/** @throws {RangeError} for an object that hides its content: all of its class would count as equal */
function textWithoutFields(value: object): string {
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return '{}';
  const { name } = value.constructor;
  if (value instanceof Date) return `Date(${value.toJSON()})`;
  if (value instanceof Map || value instanceof Set)
    return `${name}(${[...value].map(textOf).sort().join(',')})`;
  if (ArrayBuffer.isView(value) || Object.keys(value).length > 0) return '{}';
  throw new RangeError(
    `a ${name} has no fields to compare: states, inputs and outputs are plain data`,
  );
}

type Fields = Readonly<Record<string, unknown>>;

/** Whether two values have the same content. */
export function isSame(one: unknown, other: unknown): boolean {
  if (one === other || Object.is(one, other)) return true;
  if (typeof one !== 'object' || typeof other !== 'object') return false;
  if (one === null || other === null) return false;
  return haveSameFields(one as Fields, other as Fields) || textOf(one) === textOf(other);
}

/** Whether two objects have identical fields. That is common, and much faster to see than their texts. */
function haveSameFields(one: Fields, other: Fields): boolean {
  if (Array.isArray(one) || Array.isArray(other)) return false;
  const keys = Object.keys(one);
  const otherKeys = Object.keys(other);
  return (
    keys.length > 0 &&
    keys.length === otherKeys.length &&
    keys.every((key, at) => key === otherKeys[at] && one[key] === other[key])
  );
}
