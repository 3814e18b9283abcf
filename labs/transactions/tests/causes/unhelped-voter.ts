// Part B. The coordinator is gone, and a participant stays in doubt about an outcome that another one knows.

import type { StallCause } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { type Run, WITHIN_MS } from '../run.ts';
import { lastCrash } from './last-crash.ts';
import { unheardHelp } from './unheard-help.ts';

const KEEP_ASKING =
  'A participant in doubt keeps asking all other participants about each of its open transactions, also if it has read its yes from the journal in onStart.';

/** A restarted participant is also silent if it has lost its yes, or has a decision that it never output. */
function afterARestart(cluster: Run, node: string, yes: number, restart: number): string {
  const acts = cluster.acts.filter((act) => act.node === node && act.event <= restart);
  const crash = lastCrash({ acts }, []);
  if (crash !== '')
    return `${crash.slice(2)}. Sync a yes or a decision before you output or send it. ${KEEP_ASKING}`;
  const write = acts.findLast(({ kind, event }) => kind === 'wrote' && event > yes);
  if (write === undefined) return KEEP_ASKING;
  return `${KEEP_ASKING} If its write in #${write.event} was this decision, onStart has to output 'decided' again instead.`;
}

export function unhelpedVoter(cluster: Run): StallCause<Transactions> | undefined {
  const sinceMs = cluster.nowMs - WITHIN_MS / 2;
  for (const { node, data, event } of cluster.outputs('prepared')) {
    const known = cluster
      .outputs('decided')
      .filter((act) => act.data?.transaction === data.transaction);
    const [decision] = known;
    if (decision === undefined || known.some((act) => act.node === node)) continue;
    const state = `${node} voted yes on ${data.transaction} in #${event}, and ${decision.node} decided it in #${decision.event}`;
    const help = unheardHelp(cluster, node, decision.node, data.transaction);
    if (help !== undefined) return { ...help, sentence: `${state}. ${help.sentence}` };
    const question = cluster
      .delivered((act) => act.from === node && act.node === decision.node && act.atMs > sinceMs)
      .at(-1);
    if (question !== undefined)
      return {
        sentence: `${state}. Messages of ${node} still reach ${decision.node}, but none of the last ones names ${data.transaction}`,
        at: question,
      };
    const restart = cluster.acts.findLast(
      (act) => act.kind === 'started' && act.node === node && act.event > event,
    );
    return {
      sentence: `${state}. In the last ${WITHIN_MS / 2} ms, ${decision.node} has got no message from ${node}${restart === undefined ? '' : `, which restarted in #${restart.event}`}`,
      at: restart !== undefined && restart.event > decision.event ? restart : decision,
      advice:
        restart === undefined ? KEEP_ASKING : afterARestart(cluster, node, event, restart.event),
    };
  }
  return undefined;
}
