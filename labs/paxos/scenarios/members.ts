// The story of part D. Students design the messages of this part, so the sentences wait for other events only.

import { scenario, type Scenario } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../contract.ts';

const moved = scenario<ReplicatedLog>({
  id: 'moved',
  title: 'A log that moves to other machines',
  story: [
    'Five replicas. r1, r2 and r3 are members: a command is chosen when two of them have accepted it.',
    {
      when: (act) => act.kind === 'requested' && act.request.kind === 'members',
      say: 'c1 asks for other members: r3, r4 and r5. This takes a slot of the log, like every command.',
    },
    {
      when: (act) =>
        act.kind === 'output' && act.output === 'applied' && act.data.command.kind === 'members',
      say: 'The old members have chosen the change, and the first replica applies it. From the next slot on, two of r3, r4 and r5 choose.',
    },
    {
      when: (act) => act.kind === 'responded',
      say: 'c1 has its answer: a majority of the new members has the whole log.',
    },
    { when: (act) => act.kind === 'crashed', say: 'r1 and r2 are switched off, for good.' },
    {
      when: (act) => act.kind === 'responded',
      say: 'The log goes on, and nothing is missing.',
    },
  ],
  run: async (subject) => {
    const nodes: Record<NodeId, string> = { c1: 'client' };
    for (const replica of ['r1', 'r2', 'r3', 'r4', 'r5']) nodes[replica] = 'replica-with-members';
    const cluster = subject.cluster({ nodes, network: { delayMs: 5 } });
    const done = async (request: ReplicatedLog['request']): Promise<void> => {
      const asked = cluster.request('c1', request);
      await cluster.runUntil(() => asked.answered, { withinMs: 10_000, what: 'c1 is answered' });
    };
    await done({ kind: 'put', key: 'x', value: 'a' });
    await done({ kind: 'members', replicas: ['r3', 'r4', 'r5'] });
    for (const old of ['r1', 'r2']) cluster.crash(old);
    await done({ kind: 'append', key: 'x', value: 'b' });
  },
});

export const memberScenarios: readonly Scenario[] = [moved];
