// Explains a command that the test had to repeat, because a restarted server deposed its leader.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { TOO_EARLY_MS } from '../too-early.ts';
import { actsOf, sentIn } from './steps.ts';

export const electionAtTheStart: Explainer<Raft> = (cluster, { kind, sentence }) => {
  if (kind !== 'expectation') return undefined;
  for (const start of cluster.acts.filter((act) => act.kind === 'started')) {
    const at = sentIn(actsOf(cluster, start.node, start.event), 'RequestVote').find(
      ({ message }) => !message.preVote,
    );
    if (at === undefined || at.atMs - start.atMs >= TOO_EARLY_MS) continue;
    return {
      sentence: `${sentence}. It goes wrong at #${at.event}: ${at.node} stood for election ${Math.round(at.atMs - start.atMs)} ms after its start`,
      isWhole: true,
      at,
      advice:
        'A server starts as a follower, also after a crash, and waits for a whole election timeout (§5.2). Otherwise it deposes a working leader. The test then repeats its command, which may be applied twice.',
    };
  }
  return undefined;
};
