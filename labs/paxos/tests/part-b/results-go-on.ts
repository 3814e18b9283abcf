import { appliedIn } from './every-log.ts';

/** If all commands append to one key, each result begins with those of the earlier slots. Otherwise says where it does not. */
export function resultsGoOn(state: Parameters<typeof appliedIn>[0]): true | string {
  const applied = appliedIn(state);
  for (const one of applied) {
    const other = applied.find(
      ({ slot, result }) => slot >= one.slot && !result.startsWith(one.result),
    );
    if (other === undefined) continue;
    return `all commands append to x, but x is '${one.result}' at ${one.node} after slot ${one.slot}, and '${other.result}' at ${other.node} after slot ${other.slot}`;
  }
  return true;
}
