/** Usual names of the field that holds a node's current role. */
const NAMES = /^(role|state|status|mode|phase)$/i;
const DEEPEST = 4;

/** A node's current role from its own fields, such as `follower`; undefined if no field has it. */
export function roleIn(fields: unknown, depth = 0): string | undefined {
  if (typeof fields !== 'object' || fields === null || depth > DEEPEST) return undefined;
  const named = Object.entries(fields).filter(([name]) => NAMES.test(name));
  for (const [, value] of named) {
    if (typeof value === 'string') return value;
    const kind = (value as { readonly kind?: unknown } | null)?.kind;
    if (typeof kind === 'string') return kind;
  }
  for (const [, value] of named) {
    const inner = roleIn(value, depth + 1);
    if (inner !== undefined) return inner;
  }
  return undefined;
}
