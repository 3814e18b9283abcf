// Part G: names of snapshots that a plain object, a test for truth or a split gets wrong, and names that come again.

import { labTest, type Subject } from '@netsplit/harness';
import type { Bank } from '../../contract.ts';
import { whyNotComplete } from '../causes/not-complete.ts';
import { bank, OUTLINE, snapshot, theSnapshotIsComplete, transfer } from '../part-g.ts';
import { expectConsistentCut, isComplete } from '../snapshot.ts';

/** More than a table of 64 holds. */
const MANY = 70;
const A_MINUTE_MS = 60_000;
/** The last has the characters with which programs commonly join the parts of a key. */
const NAMES = ['s10', 's1', 'S1', 'constructor', '', ' at 9:30, a-b|c/d_e#f;g.h '];

export const aSnapshotMayHaveAnyName = labTest<Bank>({
  id: 'G8',
  title: 'a snapshot may have any name, and a branch remembers every name',
  reading: OUTLINE,
  guide:
    'Take each snapshot as in G2. Keep snapshots in a Map, and ask has(name). A plain object seems to have the key ' +
    "'constructor' from the start, and `if (name)` takes an empty name for none. Compare whole names, and neither trim them nor change their case.",
  run: async (subject) => {
    const cluster = bank(subject, {});
    for (const name of NAMES) {
      cluster.request('p1', snapshot(name));
      cluster.request('p2', transfer('p1', 1));
      await cluster.runFor(500);
      const cause = whyNotComplete(cluster);
      cluster.expect(
        isComplete(cluster, name),
        cause?.sentence ?? `the snapshot '${name}' is not complete`,
        cause?.at,
      );
      const channel = cluster
        .outputs('channel')
        .find(({ node, data }) => node === 'p1' && data.from === 'p2' && data.snapshot === name);
      cluster.expect(
        name === NAMES[0] || channel?.data.amounts?.length !== 0,
        `the snapshot '${name}' has nothing on the channel from p2 to p1, and there was 1. The snapshot '${NAMES[0]}' was right`,
        channel,
        'A name may be empty, or have any characters. When money comes in, do not ask `if (name)`, and do not split a key: keep a Map of channels for each name. A snapshot that is complete must not keep the money from a later one.',
      );
      expectConsistentCut(cluster, name);
    }
    await expectAnOldNameIsKnown(subject);
    await expectASecondRequestIgnored(subject);
  },
});

/** p1 is asked again while the marker of p2 cannot reach it, and after it has recorded money on that channel. */
async function expectASecondRequestIgnored(subject: Subject<Bank>): Promise<void> {
  const advice =
    'If the branch has recorded itself for that name, a request does nothing: it sends no markers, and leaves the lists of the channels as they are.';
  const cluster = bank(subject, {});
  cluster.request('p2', transfer('p1', 7));
  cluster.request('p1', snapshot('twice'));
  await cluster.runFor(1);
  cluster.inject({
    kind: 'link',
    atMs: cluster.nowMs,
    from: 'p2',
    to: 'p1',
    lossProbability: 1,
    forMs: 100,
  });
  cluster.request('p1', snapshot('twice'), { atMs: 50 });
  await cluster.runFor(60);
  const again = cluster.acts.findLast(({ kind }) => kind === 'requested');
  const [sent] = cluster.sent(({ event }) => event === again?.event);
  cluster.expect(
    sent === undefined,
    `p1 had recorded itself for the snapshot 'twice', was asked for it again, and sent a message to ${sent?.to}`,
    sent,
    advice,
  );
  await theSnapshotIsComplete(cluster, 'twice', 1000);
  const channel = cluster
    .outputs('channel')
    .find(({ node, data }) => node === 'p1' && data.from === 'p2');
  cluster.expect(
    channel?.data.amounts?.length !== 0,
    `the snapshot 'twice' has nothing on the channel from p2 to p1, and there was 7. After p1 had received that, it was asked for the snapshot again, at #${again?.event}`,
    channel,
    advice,
  );
  expectConsistentCut(cluster, 'twice');
}

/** Asks for the first of many snapshots again, a minute later. A rule of the bank reports a second record. */
async function expectAnOldNameIsKnown(subject: Subject<Bank>): Promise<void> {
  const cluster = bank(subject, { nodes: { p1: 'branch', p2: 'branch' } });
  for (let count = 1; count <= MANY; count++) {
    cluster.request('p1', snapshot(`s${count}`), { atMs: 2 * count });
  }
  await cluster.runFor(A_MINUTE_MS);
  for (const node of cluster.nodes) cluster.request(node, snapshot('s1'));
  await cluster.runFor(500);
  for (const name of ['s1', `s${MANY}`]) await theSnapshotIsComplete(cluster, name, 500);
}
