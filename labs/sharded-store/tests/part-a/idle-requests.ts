// Requests to a master that change nothing, or only seem to.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { MasterRequest, ShardedStore } from '../../contract.ts';
import { LOG, SHARDS } from '../../given.ts';
import { mastersAgree } from '../rules.ts';
import { ask, configurationFrom, join, leave, move, query, store } from '../store.ts';
import { toldRequest } from '../told.ts';

const LATE_MS = 1500;

/** Asks m2 for a change that seems to change nothing, because m2 has missed the one before. */
async function expectChange(
  subject: Subject<ShardedStore>,
  missed: MasterRequest,
  request: MasterRequest,
): Promise<void> {
  const cluster = store(subject, { invariants: [mastersAgree] });
  for (const known of [join('g1', 'g2'), move(0, 'g1')])
    await ask(cluster, known, { master: 'm2' });
  for (const from of [LOG, 'm1']) cluster.cutOneWay(from, 'm2');
  let before = await ask(cluster, missed);
  // `assign` may have put the shard where the request wants it.
  if (request.kind === 'move') before = await ask(cluster, move(request.shard, 'g2'));
  const asked = cluster.request('m2', request);
  await cluster.runFor(200);
  cluster.heal();
  await configurationFrom(cluster, asked);
  cluster.expect(
    (await ask(cluster, query())).number > before.number,
    `m2 answered ${toldRequest(request)}, but that request made no new configuration. When m2 was asked, it had not heard of ${toldRequest(missed)}`,
    asked,
    'A master may be behind its log. Append every join, leave and move, and decide in onEntry whether it changes anything.',
  );
}

const decidedInTheLog = labTest<ShardedStore>({
  id: 'A13',
  title: 'whether a request changes nothing is decided once, at its place in the log',
  reading: { work: 'schneider-1990', section: '1, State Machines; 3.1, Agreement' },
  guide: 'First make A6 and A7 pass. Treat a request that changes nothing like any other.',
  run: async (subject) => {
    for (const [missed, request] of [
      [leave('g2'), join('g2')],
      [join('g3'), leave('g3')],
      [join('g3'), leave('g1', 'g2')],
      [join('g3'), move(0, 'g3')],
      [move(0, 'g2'), move(0, 'g1')],
    ] as const)
      await expectChange(subject, missed, request);

    const cluster = store(subject, { invariants: [mastersAgree] });
    await ask(cluster, join('g1', 'g2'));
    cluster.inject({ kind: 'link', from: 'm1', to: LOG, delayMs: LATE_MS, atMs: cluster.nowMs });
    const needless = cluster.request('m1', join('g2'));
    await cluster.runFor(120);
    cluster.heal();
    await configurationFrom(cluster, needless);
    await ask(cluster, leave('g2'));
    await cluster.runFor(LATE_MS);
    cluster.expect(
      !(await ask(cluster, query())).groups.includes('g2'),
      'g2 has left, and is in the latest configuration. An earlier join g2 had changed nothing, and a copy of it reached the log after the leave',
      cluster.outputs('configuration').at(-1),
      'Remember the id of a request even if it changes nothing.',
    );
  },
});

const moveToEmptyGroup = labTest<ShardedStore>({
  id: 'A14',
  title: 'a shard can move to a group that has none',
  reading: { work: 'chang-2006', section: '5.2 Tablet Assignment' },
  guide:
    'A group has joined if it is in `groups` of the configuration. It need not be in `shards`.',
  run: async (subject) => {
    const cluster = store(subject, { invariants: [mastersAgree] });
    const groups = Array.from({ length: SHARDS + 1 }, (_, at) => `g${at + 1}`);
    const before = await ask(cluster, join(...groups));
    const empty = groups.find((group) => !before.shards.includes(group)) ?? 'g1';
    const { shards } = await ask(cluster, move(0, empty));
    cluster.expect(
      shards[0] === empty,
      `${empty} has joined and has no shard. After move shard 0 to ${empty}, that shard is with ${shards[0] ?? 'nobody'}`,
      cluster.operations.at(-1),
    );
  },
});

export const idleRequests: readonly LabTest[] = [decidedInTheLog, moveToEmptyGroup];
