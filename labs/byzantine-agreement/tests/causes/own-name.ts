import type { Explainer } from '@netsplit/harness';
import type { Mining } from '../../contract.ts';

/** A miner did not adopt the first block of the run, which another node had made in its name. */
export const blockInOwnName: Explainer<Mining> = (cluster, { event }) => {
  const [first] = cluster.delivered();
  if (first?.message.kind !== 'block' || first.event !== event) return undefined;
  if (first.message.block.miner !== first.node) return undefined;
  if (cluster.outputs('adopts').some((act) => act.event === event)) return undefined;
  return {
    sentence: `The block of #${event} names ${first.node} as its miner, but ${first.from} made it`,
    advice:
      'First make E2 pass. Anybody may put your name into a block. Tell a known block by its hash, not by its miner.',
  };
};
