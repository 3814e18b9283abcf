// Reads the reason from a checker's result. The harness knows these results only by their fields.

import type { Operation } from './operation.ts';

interface CheckedOperation {
  readonly id?: unknown;
  readonly input?: unknown;
  readonly invokedAt?: unknown;
}

interface Verdict {
  readonly why?: unknown;
  readonly bound?: unknown;
  readonly level?: unknown;
  readonly anomalies?: readonly { readonly why?: unknown; readonly breaks?: readonly unknown[] }[];
  readonly culprit?: CheckedOperation;
  readonly prefix?: readonly CheckedOperation[];
  readonly blocked?: readonly { readonly operation?: unknown; readonly why?: unknown }[];
}

/** A user's own data may have fields of these names, too. */
const listIn = <Item>(list: readonly Item[] | undefined): readonly Item[] =>
  Array.isArray(list) ? list.filter((one) => one !== null && one !== undefined) : [];

/** The reason of a result after a colon, or an empty text. */
export function reasonIn({ why, bound, level, anomalies, culprit, blocked }: Verdict): string {
  const refusals = listIn(blocked);
  const reason =
    listIn(anomalies).find(({ breaks }) => listIn(breaks).includes(level))?.why ??
    (refusals.find(({ operation }) => operation === culprit) ?? refusals[0])?.why ??
    why ??
    (typeof bound === 'string' ? `the checker has used up its budget (${bound})` : undefined);
  return typeof reason === 'string' ? `: ${reason}` : '';
}

/** The request that fits into no order, and a sentence that names it. Undefined if the result has none of these requests. */
export function culpritIn<Asked extends Pick<Operation, 'id' | 'request' | 'invokedAtMs'>>(
  returned: unknown,
  operations: readonly Asked[],
): { readonly operation: Asked; readonly words: string } | undefined {
  const requestOf = (checked: CheckedOperation | undefined): Asked | undefined => {
    const same = operations.filter(({ request }) => request === checked?.input);
    // Several requests may be one object.
    const alike =
      same.length === 1 ? same : same.filter((one) => one.invokedAtMs === checked?.invokedAt);
    return (
      operations.find(({ id }) => id === checked?.id) ?? (alike.length === 1 ? alike[0] : undefined)
    );
  };
  const { culprit, prefix } = Object(returned) as Verdict;
  const operation = requestOf(culprit);
  if (operation === undefined) return undefined;
  const before = requestOf(listIn(prefix).at(-1));
  const after = before === undefined ? '' : `, and the last one before it is ${before.id}`;
  return { operation, words: `. The operation is ${operation.id}${after}` };
}
