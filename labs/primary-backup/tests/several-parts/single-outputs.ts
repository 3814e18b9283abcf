// Parts B and C: the contract asks for one output for each copy of the state.

import type { LabTest } from '@netsplit/harness';
import { PING_EVERY_MS } from '../../given.ts';
import { done, put } from '../clients.ts';
import { type Pair, pairOfB, pairOfC } from '../pair.ts';
import { NEXT_VIEW_WITHIN_MS, type Service } from '../service.ts';
import { example } from '../test-kinds.ts';

/** Heals the network. From now on, it repeats each message from s1 to s2. */
function healAndDouble(cluster: Service): void {
  cluster.heal();
  const link = { kind: 'link', from: 's1', to: 's2', duplicateProbability: 1 } as const;
  cluster.inject({ ...link, atMs: cluster.nowMs });
}

function oneOutput(id: string, pair: Pair, output: 'copied' | 'joined'): LabTest {
  const once = `Say output('${output}', …) only when you take the state. A message with the state may arrive twice, and the second one changes nothing.`;
  return example({
    id,
    title: `a server outputs '${output}' when it takes the state, and not before or again`,
    reading: pair.reading,
    guide: once,
    run: async (subject) => {
      const cluster = await pair.begin(subject, 1);
      await done(cluster, 'c1', put('x', 'a'));
      // Also during the cut: a message that is still under way when the cut ends does arrive.
      healAndDouble(cluster);
      cluster.cutOneWay('s1', 's2');
      await pair.reach(cluster, 's1', 's2', `${pair.decider} hears s2 now`);
      await cluster.runFor(4 * PING_EVERY_MS);
      const early = cluster.outputs(output).find(({ node }) => node === 's2');
      cluster.expect(
        early === undefined,
        `s2 outputs '${output}', but no message of s1 can reach it: it cannot have the state`,
        early,
        `Say output('${output}', …) when the state has arrived. A new ${pair.decision} does not bring it.`,
      );
      healAndDouble(cluster);
      await cluster.runFor(NEXT_VIEW_WITHIN_MS);
      const outputs = cluster.outputs(output);
      const needless = outputs.find(({ node }) => node === 's1');
      cluster.expect(
        needless === undefined,
        `s1 outputs '${output}', but it is the first ${pair.leader} and has copied nothing`,
        needless,
        `Only a server that takes the state of another one says output('${output}', …).`,
      );
      const [first, second] = outputs;
      cluster.expect(
        second === undefined,
        `s2 output '${output}' at #${first?.event}, and does so again in the same ${pair.decision}`,
        second,
        once,
      );
    },
  });
}

export const singleOutputs: Readonly<Record<'B' | 'C', LabTest>> = {
  B: oneOutput('B64', pairOfB, 'copied'),
  C: oneOutput('C61', pairOfC, 'joined'),
};
