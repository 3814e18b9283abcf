// A traitor passes on the messages of others: unchanged, falsified, or with their keys in another order.

import type { Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { perform } from '../../given.ts';
import { AFTER_FALSE_COPIES, getsAfterFalseCopies, VERIFY_FIRST } from '../false-copies.ts';
import { Solo } from '../replicas.ts';
import { amended, B, checkpoints, newView, nth, phases, proposal, viewChange } from '../script.ts';

const TWO = [viewChange('s1', 1), viewChange('s2', 1)];

/** The rules object to a view-change or a new-view whose proof has s1 twice. */
export async function expectCopiesToCountOnce(subject: Subject<Pbft>): Promise<void> {
  const backup = await new Solo(subject, 's3').gets(...checkpoints(4, 's1', 's2'));
  await backup.getsFrom('s4', ...checkpoints(4, 's1'));
  await backup.gets(...TWO);

  const primary = await new Solo(subject, 's3').gets(viewChange('s1', 2));
  await primary.getsFrom('s4', viewChange('s1', 2));
}

export async function expectFalseCopiesToBlockNothing(subject: Subject<Pbft>): Promise<void> {
  const backup = await new Solo(subject, 's3').gets(
    ...[1, 2, 3, 4].map(nth).flatMap(phases),
    nth(9),
    proposal(5, B, 1),
  );
  const begin = newView(1, [...TWO, viewChange('s4', 1, [], checkpoints(4, 's1', 's2', 's4'))]);
  for (const [messages, due, held] of [
    [
      checkpoints(4, 's1', 's2'),
      { kind: 'prepare', sequence: 9 },
      'its own message for checkpoint 4 and those of s1 and s2',
    ],
    [TWO, { kind: 'view-change', view: 1 }, 'the view-changes of s1 and s2'],
    [[begin], { kind: 'prepare', view: 1 }, 'a valid new-view and a pre-prepare'],
  ] as const) {
    await getsAfterFalseCopies(backup, ...messages);
    backup.expectSent(
      due,
      `it has ${held}; ${AFTER_FALSE_COPIES}`,
      `First make D1 to D9 pass. ${VERIFY_FIRST}`,
    );
  }
}

/** s3 takes a state whose keys s2 has reordered. Its next checkpoint must still match those of the others. */
export async function expectAnyOrderOfKeys(subject: Subject<Pbft>): Promise<void> {
  const state = { text: 'abcd', last: { c1: { result: 'abcd', timestamp: 4 } } };
  const proof = checkpoints(4, 's1', 's2', 's4').map((one) => amended(one, { state }));
  const backup = await new Solo(subject, 's3').gets(
    newView(1, [viewChange('s1', 1), viewChange('s2', 1, [], proof), viewChange('s4', 1)]),
    ...[5, 6, 7, 8].flatMap((sequence) => phases(proposal(sequence, B, 1))),
  );
  if (backup.sent({ kind: 'prepare', sequence: 5 }) !== undefined) {
    backup.expectSent(
      { kind: 'prepare', sequence: 6 },
      'it has a valid pre-prepare. It has voted for number 5, which has the same request',
      'A faulty primary may give one request two numbers. Vote for both, or the second number stays a gap. Only execution skips a repeated request.',
    );
  }
  backup.expectSent(
    { kind: 'checkpoint', sequence: 8 },
    'the new-view proves checkpoint 4, and numbers 5 to 8 have committed',
    'First make D1 to D7 pass. Take the state of min-s if you have not executed that number.',
  );
  await backup.gets(
    ...checkpoints(4, 's1', 's4').map((one) =>
      amended(one, { sequence: 8, state: perform(one.state, B) }),
    ),
    proposal(13, B, 1),
  );
  backup.expectSent(
    { kind: 'prepare', sequence: 13 },
    'its own message for checkpoint 8 equals those of s1 and s4; only the keys of the state are in another order',
    'Compare states with digestOf, not with JSON.stringify. A traitor can reorder the keys of a signed message, and the signature stays valid.',
  );
}
