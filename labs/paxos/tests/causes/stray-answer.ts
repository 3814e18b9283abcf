// Part B: the replicas agree on the log, and a client still gives a wrong answer. A shrunk run has many equal commands, so
// this explainer counts them.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { told } from '../log-cluster.ts';
import { mayLackEffects } from './restarts.ts';

const REPLIES =
  'Answer a command, and each copy of it, with the result that it had when it was applied. A client gives each command a new number, and takes only the reply with that number: a reply may come twice, or late.';
const READS =
  'Let a get take a slot, like every command. A leader that answers from its store may have been replaced, or may not have applied all chosen slots.';

export const strayAnswer: Explainer<ReplicatedLog> = (cluster, { kind, event }) => {
  if (kind !== 'expectation' || mayLackEffects(cluster)) return undefined;
  const applied = cluster.outputs('applied');
  if (applied.length === 0) return undefined;
  const used = new Set<number>();
  for (const at of cluster.responses()) {
    const asked = cluster.operations.find(({ id }) => id === at.id);
    if (asked === undefined) continue;
    const [name, { result }] = [told(asked.request), at.response];
    const effects = applied.filter(
      (act) => act.event <= at.event && told(act.data.command) === name,
    );
    const matches = effects.filter(({ data }) => data.result === result);
    const free = matches.find(({ data }) => !used.has(data.slot));
    if (free !== undefined) used.add(free.data.slot);
    // A get without a slot may be right, so it counts only if the test fails at it.
    const isGet = asked.request.kind === 'get';
    if (free !== undefined || (isGet && at.event !== event)) continue;
    const why =
      matches.length === 0
        ? `no replica had applied ${name} with that result`
        : 'each slot with that command and result had been answered before';
    return {
      sentence: `${at.node} answered '${result}' at #${at.event}, and ${why}`,
      at,
      advice: isGet ? `${READS} ${REPLIES}` : REPLIES,
    };
  }
  return undefined;
};
