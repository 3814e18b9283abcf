import type { Run } from '../run.ts';

/**
 * Names a crash, so that the report shows the handler that it struck: the last that found a write unsynced, or else the last of
 * one of the `suspects`.
 */
export function lastCrash({ acts }: Pick<Run, 'acts'>, suspects: readonly string[]): string {
  const unsynced = new Map<string, string>();
  let withLoss: string | undefined;
  let ofSuspect = '';
  for (const act of acts) {
    if (act.kind === 'wrote') unsynced.set(act.node, `'${act.key}' from #${act.event}`);
    if (act.kind === 'synced' || act.kind === 'started') unsynced.delete(act.node);
    if (act.kind !== 'crashed') continue;
    const crash = `. ${act.node} crashed in #${act.event}`;
    const write = unsynced.get(act.node);
    if (write !== undefined) withLoss = `${crash}, and had not synced its write of ${write}`;
    if (suspects.includes(act.node)) ofSuspect = crash;
  }
  return withLoss ?? ofSuspect;
}
