import { inspect } from 'node:util';
import type { Call } from '../subject/call-log.ts';

/** A call and its result, a line each. Empty if the log does not have their values. */
export function callLines({ name, json }: Call): string[] {
  if (json === undefined) return [];
  const args = (JSON.parse(json.args) as unknown[]).map(wholeText);
  const returned =
    json.result === undefined ? [] : [`returned ${wholeText(JSON.parse(json.result))}`];
  return [`${name}(${args.join(', ')})`, ...returned];
}

function wholeText(value: unknown): string {
  return inspect(value, {
    depth: null,
    breakLength: Infinity,
    compact: true,
    maxArrayLength: null,
  });
}
