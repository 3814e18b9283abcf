// A scene among puppets shows that a replica sends a message. This test also looks at who gets it.

import { labTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Pbft } from '../../contract.ts';
import { groupOf, type PbftMessage } from '../../given.ts';
import { VIEW_CHANGES } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  A,
  B,
  certificate,
  checkpoints,
  commits,
  letter,
  newView,
  nth,
  phases,
  prepares,
  proposal,
  viewChange,
} from '../script.ts';

const FOR_CHECKPOINTS =
  'Every replica, the primary too, multicasts each of its checkpoints, also one that is stable at once. The others may need that very message for their proof.';
const FOR_VIEW_CHANGES =
  'Multicast a view-change, also when you only join others, and also to the old primary. Every replica counts them, to join and to start its timer.';
const FOR_NEW_VIEWS =
  'Send the new-view and each message of its view to all other replicas, also to the old primary and to one that has not asked for the view. They may be correct, and needed for a quorum.';

function expectMulticast(
  replica: Solo,
  fields: Partial<PbftMessage>,
  although: string,
  advice: string,
): void {
  replica.expectSent(fields, although, advice);
  const { cluster } = replica;
  // The replica may also pass on the messages of others, to any receivers.
  const [signer = ''] = cluster.nodesOf('server');
  const act = cluster.need(
    replica.sent({ ...fields, signer }),
    `${signer} sends a ${fields.kind} of its own`,
  );
  const reached = new Set<NodeId>([act.node]);
  for (const { node, to, message } of cluster.sent()) {
    if (node === act.node && message.signature === act.message.signature) reached.add(to);
  }
  const missed = groupOf(cluster.nodes).replicas.filter((one) => !reached.has(one));
  cluster.expect(
    missed.length === 0,
    `${act.node} has sent its ${fields.kind}, but not to ${missed.join(', ')}`,
    act,
    advice,
  );
}

async function expectCheckpoints(subject: Subject<Pbft>): Promise<void> {
  const due = { kind: 'checkpoint', sequence: 4 } as const;
  const numbers = [1, 2, 3, 4];
  const backup = await new Solo(subject, 's3').gets(...numbers.map(nth).flatMap(phases));
  expectMulticast(backup, due, 'numbers 1 to 4 have committed', FOR_CHECKPOINTS);

  const slow = await new Solo(subject, 's3').gets(
    ...[1, 2, 3].map(nth).flatMap(phases),
    ...checkpoints(4, 's1', 's2'),
    ...phases(nth(4)),
  );
  const story = 'numbers 1 to 4 have committed, and only s1 and s2 had signed that checkpoint';
  expectMulticast(slow, due, story, FOR_CHECKPOINTS);

  const primary = new Solo(subject, 's1');
  for (const n of numbers)
    await primary.gets(letter(n), ...prepares(nth(n), 's2', 's3'), ...commits(nth(n), 's2', 's3'));
  expectMulticast(primary, due, 'numbers 1 to 4 have committed', FOR_CHECKPOINTS);
}

async function expectViewChanges(subject: Subject<Pbft>): Promise<void> {
  const due = { kind: 'view-change', view: 1 } as const;
  const impatient = await new Solo(subject, 's3').gets(A);
  await impatient.timesOut();
  await impatient.gets();
  expectMulticast(impatient, due, 'its timer has fired', FOR_VIEW_CHANGES);

  const joining = await new Solo(subject, 's3').gets(viewChange('s2', 1), viewChange('s4', 1));
  expectMulticast(joining, due, 's2 and s4 ask for that view', FOR_VIEW_CHANGES);
}

async function expectNewViews(subject: Subject<Pbft>): Promise<void> {
  const primary = await new Solo(subject, 's2').gets(viewChange('s3', 1), viewChange('s4', 1), B);
  expectMulticast(primary, { kind: 'new-view' }, 's3 and s4 ask for its view', FOR_NEW_VIEWS);
  expectMulticast(primary, { kind: 'pre-prepare' }, 'a request has come', FOR_NEW_VIEWS);

  const carried = proposal(1, A, 1);
  const asking = ['s1', 's2', 's4'].map((by) => viewChange(by, 1, [certificate(proposal(1, A))]));
  const backup = await new Solo(subject, 's3').gets(
    newView(1, asking, [carried]),
    ...prepares(carried, 's4'),
  );
  expectMulticast(backup, { kind: 'prepare' }, 'a valid new-view has number 1', FOR_NEW_VIEWS);
  expectMulticast(backup, { kind: 'commit' }, 'number 1 has prepared in view 1', FOR_NEW_VIEWS);
}

export const allReceivers = labTest<Pbft>({
  id: 'D43',
  title: 'checkpoints, view-changes and the messages of a new view go to all other replicas',
  reading: VIEW_CHANGES,
  guide:
    'First make D1 to D9 pass. Leave no replica out of a multicast: you cannot know which ones are correct.',
  run: async (subject) => {
    await expectCheckpoints(subject);
    await expectViewChanges(subject);
    await expectNewViews(subject);
  },
});
