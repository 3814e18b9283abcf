// Stories of part B. Students design the messages of this part, so the sentences wait for other events only.

import { scenario, type Scenario } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../contract.ts';

const NODES = { r1: 'replica', r2: 'replica', r3: 'replica', c1: 'client', c2: 'client' };

const hole = scenario<ReplicatedLog>({
  id: 'hole',
  title: 'An empty slot in the log',
  story: [
    'Three replicas, and a leader that both clients know.',
    {
      when: (act) => act.kind === 'requested' && act.node === 'c1' && act.request.kind === 'append',
      say: 'c1 asks for a command. What the leader sends reaches no other replica.',
    },
    {
      when: (act) => act.kind === 'requested' && act.node === 'c2',
      say: 'c2 asks for the next one, which reaches one other replica. There it has a slot, and the slot before it is empty.',
    },
    { when: (act) => act.kind === 'crashed', say: 'The leader crashes.' },
    {
      when: (act) => act.kind === 'output' && act.output === 'applied',
      say: 'A new leader has found the command of c2, filled the slot before it, and the log goes on.',
    },
    { when: (act) => act.kind === 'responded', say: 'A client has its answer.' },
    {
      when: (act) => act.kind === 'responded',
      say: 'So has the other one: it sent its command again, and that took a later slot.',
    },
  ],
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: NODES, network: { delayMs: 5 } });
    const answered = async (...asked: { readonly answered: boolean }[]): Promise<void> =>
      cluster.runUntil(() => asked.every((one) => one.answered), {
        withinMs: 10_000,
        what: 'the clients are answered',
      });
    for (const client of ['c1', 'c2']) {
      await answered(cluster.request(client, { kind: 'put', key: 'x', value: client }));
    }
    await cluster.runFor(100);
    const leader = cluster.outputs('applied')[0]?.node ?? 'r1';
    // Right after a heartbeat, so that the leader does not repeat the lost command before it crashes.
    const said = (): number => cluster.sent(({ node }) => node === leader).length;
    const before = said();
    await cluster.runUntil(() => said() > before, { withinMs: 1000, what: 'the leader is heard' });
    const [one = '', other = ''] = cluster.nodesOf('replica').filter((node) => node !== leader);
    for (const replica of [one, other]) cluster.cutOneWay(leader, replica);
    const first = cluster.request('c1', { kind: 'append', key: 'x', value: 'a' });
    // Time for two messages of 5 ms: from the client to the leader, and from the leader to the other replicas.
    await cluster.runFor(11);
    cluster.heal();
    cluster.cutOneWay(leader, other);
    const second = cluster.request('c2', { kind: 'append', key: 'x', value: 'b' });
    await cluster.runFor(11);
    cluster.crash(leader);
    cluster.heal();
    await answered(first, second);
  },
});

const replaced = scenario<ReplicatedLog>({
  id: 'replaced-leader',
  title: 'A leader that does not know that it was replaced',
  story: [
    'Three replicas, and a leader that has done one command. Then it is alone with c1.',
    {
      when: (act) => act.kind === 'requested' && act.node === 'c2',
      say: 'c2 is on the side of the majority, and writes new.',
    },
    {
      when: (act) => act.kind === 'output' && act.output === 'applied' && act.data.result === 'new',
      say: 'The others have a new leader, and x is new.',
    },
    {
      when: (act) => act.kind === 'requested' && act.node === 'c1' && act.request.kind === 'get',
      say: 'c1 asks the old leader for x. In its store, x is old. It must not say so, and it cannot know why.',
    },
    {
      when: (act) => act.kind === 'responded' && act.node === 'c1',
      say: 'The network is whole again. The get has found a slot in the log, after the new value.',
    },
  ],
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: NODES, network: { delayMs: 5 } });
    const ask = async (client: NodeId, value: string): Promise<void> => {
      const asked = cluster.request(client, { kind: 'put', key: 'x', value });
      await cluster.runUntil(() => asked.answered, { withinMs: 10_000, what: 'x is written' });
    };
    await ask('c1', 'old');
    const leader = cluster.outputs('applied')[0]?.node ?? 'r1';
    cluster.partition(
      [leader, 'c1'],
      cluster.nodes.filter((node) => node !== leader && node !== 'c1'),
    );
    await ask('c2', 'new');
    const read = cluster.request('c1', { kind: 'get', key: 'x' });
    await cluster.runFor(300);
    cluster.heal();
    await cluster.runUntil(() => read.answered, { withinMs: 10_000, what: 'c1 is answered' });
  },
});

export const logScenarios: readonly Scenario[] = [hole, replaced];
