// Valid view-changes that a plausible shortcut refuses or misreads. s3 gets each set as the new primary, and as a backup.

import { labTest, type Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import type { Certificate, Checkpoint, ClientRequest, PbftMessage } from '../../given.ts';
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
  request,
  viewChange,
} from '../script.ts';

type Proofs = readonly [certificates?: readonly Certificate[], checkpoint?: readonly Checkpoint[]];

interface Example {
  /** The messages that s3 gets in view 0. */
  readonly before?: readonly PbftMessage[];
  /** The contents of the view-changes of s1, s2 and s4. The primary needs only the first two. */
  readonly proofs: readonly [Proofs, Proofs?, Proofs?];
  readonly minS?: number;
  /** The requests of O. */
  readonly carried: readonly (ClientRequest | null)[];
  /** Completes "although …". */
  readonly although: string;
  readonly advice: string;
}

const STABLE = checkpoints(4, 's1', 's2', 's4');
const FAR_AHEAD = checkpoints(16, 's1', 's2', 's4');
const FIRST = proposal(1, A);
const NOTHING = proposal(1, null, 1);
const EMPTY = request('');
/** The order of keys is no part of a signature. */
const REORDERED = STABLE.map((one) =>
  one.signer === 's2' ? { ...one, state: { last: one.state.last, text: one.state.text } } : one,
);

const EXAMPLES: readonly Example[] = [
  {
    before: STABLE,
    proofs: [[[nth(4), nth(5)].map(certificate)]],
    carried: [null, null, null, letter(4), letter(5)],
    although: 'the view-changes are valid; their senders only lack its stable checkpoint 4',
    advice:
      'Your own checkpoint has no part in checking a view-change or in computing O. Use only the view-changes. Then skip the numbers of O up to your checkpoint.',
  },
  {
    before: [...[1, 2, 3, 4].map(nth).flatMap(phases), nth(5)],
    proofs: [
      [
        [{ prePrepare: nth(5), prepares: prepares(nth(5), 's2', 's3', 's4') }],
        checkpoints(4, 's1', 's2', 's3', 's4'),
      ],
    ],
    minS: 4,
    carried: [letter(5)],
    although:
      'the view-changes are valid; that of s1 only has more matching prepares and checkpoint messages than it needs',
    advice:
      'A quorum is a lower bound: compare with >=. A correct replica may have collected more messages than it needs.',
  },
  {
    before: [FIRST, ...prepares(FIRST, 's4')],
    proofs: [[[certificate(FIRST)]], [[certificate(proposal(1, B, 1))]], [[certificate(FIRST)]]],
    carried: [B],
    although: 'O is right: one certificate of view 1 beats two of view 0',
    advice:
      'For each number, take the certificate with the highest view, however many others name another request.',
  },
  {
    proofs: [[[FIRST, proposal(2, A)].map(certificate)]],
    carried: [A, A],
    although: 'O is right: the same request has a certificate for two numbers',
    advice:
      'O keeps a request under every number for which it has the latest certificate. Only execution skips a repeated request.',
  },
  {
    proofs: [[[FIRST, proposal(2, null, 1)].map(certificate)]],
    carried: [A, null],
    although: 'O is right: the highest number with a certificate has the null request',
    advice:
      'A certificate for the null request counts for max-s, too. Another replica may have executed that number.',
  },
  {
    before: [FIRST],
    proofs: [
      [[{ prePrepare: FIRST, prepares: prepares(FIRST, 's2', 's3', 's4') }]],
      [[certificate(proposal(1, B, 1))]],
    ],
    carried: [B],
    although: 'O is right: the certificate of view 1 beats that of view 0, which has more prepares',
    advice: 'Only the view decides between two valid certificates.',
  },
  ...(
    [
      [NOTHING, FIRST],
      [FIRST, NOTHING],
    ] as const
  ).map(([one, other]): Example => ({
    proofs: [[[certificate(one)]], [[certificate(other)]]],
    carried: [null],
    although: 'O is right: the certificate of view 1 for the null request beats that of view 0',
    advice:
      'A certificate for the null request is not a missing one. It beats an older certificate, because the null request may have committed.',
  })),
  {
    proofs: [
      [[], STABLE],
      [[certificate(nth(13))], checkpoints(8, 's1', 's2', 's4')],
      [[], STABLE],
    ],
    minS: 8,
    carried: [null, null, null, null, letter(13)],
    although: 'the view-changes are valid; they prove the checkpoints 4, 8 and 4, in that order',
    advice:
      'min-s is the highest checkpoint of the view-changes, wherever it stands. Make that one stable before you handle O.',
  },
  {
    proofs: [[[certificate(proposal(1, EMPTY))]]],
    carried: [EMPTY],
    although: 'O is right: a request with the empty text has prepared',
    advice: 'The empty text is falsy, but its request is not the null request.',
  },
  {
    proofs: [[[certificate(nth(5))], REORDERED]],
    minS: 4,
    carried: [letter(5)],
    although:
      'the view-changes are valid; in the proof of s1, one state only has its keys in another order',
    advice:
      'Compare states with digestOf, not with JSON.stringify. That holds inside a view-change, too.',
  },
  {
    before: FAR_AHEAD,
    proofs: [[[certificate(FIRST)]], [[certificate(nth(17))], FAR_AHEAD], [[], STABLE]],
    minS: 16,
    carried: [letter(17)],
    although:
      'the view-changes are valid; that of s1 only has checkpoint 0, two windows below the stable checkpoint 16 of s3',
    advice:
      'Count a view-change however far its checkpoint is below yours or below min-s. Its sender may be a correct replica that was cut off, and the quorum may need it.',
  },
];

function viewChangesOf({ proofs }: Example, view: number) {
  return ['s1', 's2', 's4'].map((by, at) => viewChange(by, view, ...(proofs[at] ?? [])));
}

async function asBackup(subject: Subject<Pbft>, example: Example): Promise<void> {
  const { before = [], minS = 0, carried, although, advice } = example;
  const view = 3;
  const prePrepares = carried.map((asked, at) => proposal(minS + 1 + at, asked, view));
  const backup = await new Solo(subject, 's3').gets(
    ...before,
    newView(view, viewChangesOf(example, view), prePrepares),
  );
  backup.expectSent({ kind: 'prepare', view, sequence: minS + carried.length }, although, advice);
}

/** The rules judge the O of its new-view. */
async function asPrimary(subject: Subject<Pbft>, example: Example): Promise<void> {
  const { before = [], although, advice } = example;
  const view = 2;
  const primary = await new Solo(subject, 's3').gets(
    ...before,
    ...viewChangesOf(example, view).slice(0, 2),
  );
  primary.expectSent({ kind: 'new-view', view }, although, advice);
}

/** Of seven replicas, the primary has collected six view-changes. Only the last one has a certificate. */
async function expectLargeNewViewToCount(subject: Subject<Pbft>): Promise<void> {
  const proof = { prePrepare: FIRST, prepares: prepares(FIRST, 's2', 's4', 's5', 's7') };
  const five = ['s1', 's2', 's4', 's5', 's6'].map((by) => viewChange(by, 1));
  const backup = await new Solo(subject, 's3', 7).gets(
    newView(1, [...five, viewChange('s7', 1, [proof])], [proposal(1, A, 1)]),
  );
  backup.expectSent(
    { kind: 'prepare', view: 1, sequence: 1 },
    'the new-view is valid: it has six view-changes where five suffice, and O has the request of the sixth',
    'A new-view may have more than 2f + 1 view-changes. Compare with >=, and compute O from all of them.',
  );
}

export const carryOver = labTest<Pbft>({
  id: 'D31',
  title: 'O follows from the view-changes for its view, and from nothing else',
  reading: VIEW_CHANGES,
  guide:
    'Compute O with one function that reads only the view-changes. The primary and the backups both call it.',
  run: async (subject) => {
    for (const example of EXAMPLES) {
      await asBackup(subject, example);
      await asPrimary(subject, example);
    }
    await expectLargeNewViewToCount(subject);

    // While s3 waits for a third view-change for view 2, a request comes and a checkpoint becomes stable.
    const primary = await new Solo(subject, 's3').gets(
      viewChange('s1', 2),
      viewChange('s2', 3),
      B,
      ...STABLE,
      viewChange('s4', 2, [certificate(nth(5))]),
    );
    primary.expectSent(
      { kind: 'new-view', view: 2 },
      's1 asked for that view before checkpoint 4 was stable, and s4 afterwards',
      'Keep and count a view-change also if its checkpoint is below yours. A stable checkpoint discards no view-change.',
    );
    const last = proposal(5, letter(5), 2);
    await primary.gets(...prepares(last, 's1', 's4'), ...commits(last, 's1', 's4'), B);
    primary.expectSent(
      { kind: 'pre-prepare', view: 2, sequence: 6 },
      'its O ends at number 5, which has committed, and a request waits',
      'The next number follows max-s. Do not count O from your own checkpoint: here it is 4, and min-s is 0. Nothing is executed behind a gap.',
    );
  },
});
