// Requests to a master that change nothing, or only seem to.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { MasterRequest, ShardedStore } from '../../contract.ts';
import { LOG, SHARDS } from '../../given.ts';
import { mastersAgree, toldConfiguration } from '../rules.ts';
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

/** Asks m2 for a change of two groups. One of them seems to need none, because m2 has missed the change before. */
async function expectWholeChange(
  subject: Subject<ShardedStore>,
  missed: MasterRequest,
  request: MasterRequest,
  due: readonly string[],
): Promise<void> {
  const cluster = store(subject, { invariants: [mastersAgree] });
  await ask(cluster, join('g1', 'g2'), { master: 'm2' });
  for (const from of [LOG, 'm1']) cluster.cutOneWay(from, 'm2');
  await ask(cluster, missed);
  const asked = cluster.request('m2', request);
  await cluster.runFor(200);
  cluster.heal();
  const groups = (await configurationFrom(cluster, asked)).groups.toSorted();
  cluster.expect(
    groups.join() === due.join(),
    `m2 answers ${toldRequest(request)} with the groups ${groups.join(', ')}, and not with ${due.join(', ')}. When m2 was asked, it had not heard of ${toldRequest(missed)}`,
    asked,
    'A master may be behind its log. Append a request with all the groups that it names, and decide in onEntry which of them to skip.',
  );
}

/** `needless` changes nothing after the `earlier` changes. A copy of it reaches the log after `later`, which it would undo. */
async function expectIdleCopy(
  subject: Subject<ShardedStore>,
  earlier: readonly MasterRequest[],
  needless: MasterRequest,
  later: MasterRequest,
): Promise<void> {
  const cluster = store(subject, { invariants: [mastersAgree] });
  for (const change of earlier) await ask(cluster, change);
  cluster.inject({ kind: 'link', from: 'm1', to: LOG, delayMs: LATE_MS, atMs: cluster.nowMs });
  const asked = cluster.request('m1', needless);
  await cluster.runFor(120);
  cluster.heal();
  const first = await configurationFrom(cluster, asked);
  const last = await ask(cluster, later);
  await cluster.runFor(LATE_MS);
  const latest = await ask(cluster, query());
  cluster.expect(
    latest.number === last.number,
    `${toldRequest(needless)} changed nothing in configuration ${first.number}. A copy of it reached the log after ${toldRequest(later)}, and made configuration ${latest.number}`,
    cluster.outputs('configuration').at(-1),
    `Remember the id of a request even if it changes nothing.${first.number === 0 ? ' If you store the number of its answer with it, ask whether the id is there: 0 is falsy.' : ''}`,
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
    await expectIdleCopy(subject, [join('g1', 'g2')], join('g2'), leave('g2'));
    await expectIdleCopy(subject, [], leave('g2'), join('g1', 'g2'));
    await expectIdleCopy(subject, [join('g1')], leave('g1'), join('g2'));
    await expectIdleCopy(subject, [join('g1', 'g2'), move(0, 'g1')], move(0, 'g1'), move(0, 'g2'));
    // The join may give g2 one of these shards, and then the copy has nothing to change.
    for (const shard of [0, SHARDS - 1])
      await expectIdleCopy(subject, [join('g1')], move(shard, 'g2'), join('g2'));
    await expectWholeChange(subject, leave('g2'), join('g2', 'g3'), ['g1', 'g2', 'g3']);
    await expectWholeChange(subject, join('g3'), leave('g2', 'g3'), ['g1']);
  },
});

const moveToEmptyGroup = labTest<ShardedStore>({
  id: 'A14',
  title: 'a group without shards has joined like any other',
  reading: { work: 'chang-2006', section: '5.2 Tablet Assignment' },
  guide:
    'A group has joined if it is in `groups` of the configuration. It need not be in `shards`.',
  run: async (subject) => {
    const cluster = store(subject, { invariants: [mastersAgree] });
    const groups = Array.from({ length: SHARDS + 1 }, (_, at) => `g${at + 1}`);
    const before = await ask(cluster, join(...groups));
    const empty = groups.find((group) => !before.shards.includes(group)) ?? 'g1';
    const again = await ask(cluster, join(empty));
    cluster.expect(
      again.number === before.number,
      `${empty} has joined and has no shard. A second join ${empty} made configuration ${again.number}, and should change nothing`,
      cluster.operations.at(-1),
    );
    const { shards } = await ask(cluster, move(0, empty));
    cluster.expect(
      shards[0] === empty,
      `${empty} has joined and has no shard. After move shard 0 to ${empty}, that shard is with ${shards[0] ?? 'nobody'}`,
      cluster.operations.at(-1),
    );
    const heir = groups.find((group) => !shards.includes(group)) ?? 'g1';
    const alone = await ask(cluster, leave(...groups.filter((group) => group !== heir)));
    cluster.expect(
      alone.groups.join() === heir,
      `${heir} has joined and has no shard. All other groups left in one request, so ${heir} should have all shards. The answer is ${toldConfiguration(alone)}`,
      cluster.operations.at(-1),
      'A leave is refused only if `groups` would be empty. A group without shards can take the data, too.',
    );
  },
});

export const idleRequests: readonly LabTest[] = [decidedInTheLog, moveToEmptyGroup];
