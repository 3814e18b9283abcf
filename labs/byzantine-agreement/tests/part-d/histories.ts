// Each lie of the traitor s2 meets each history of s3, because a replica may skip a check for something that it seems to know.

import { explainedTest, labTest, type Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import {
  type Certificate,
  type ClientRequest,
  type NewView,
  type PbftMessage,
  WINDOW,
} from '../../given.ts';
import { swappedViewChange } from '../causes/swapped-view-change.ts';
import { VIEW_CHANGES } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  A,
  B,
  certificate,
  checkpoints,
  forged,
  newView,
  phases,
  prepares,
  proposal,
  request,
  viewChange,
} from '../script.ts';

/** The views whose primaries are s3 and s2. s2 was the primary of view 1, too, so it can sign any pre-prepare of that view. */
const OWN_VIEW = 2;
const TRAITORS_VIEW = 5;

const FIRST = proposal(1, A);
const RIVAL = proposal(1, B, 1);
const UNPROVEN = { prePrepare: RIVAL, prepares: [] };

const loyal = (view: number) =>
  ['s1', 's4'].map((by) => viewChange(by, view, [certificate(FIRST)]));

/** The messages that s3 gets before a lie about a view. */
const historiesBefore = (view: number): readonly (readonly PbftMessage[])[] => [
  [],
  [FIRST],
  [FIRST, ...prepares(FIRST, 's4')],
  phases(FIRST),
  [viewChange('s2', 1)],
  [viewChange('s2', view)],
  loyal(view),
];

/** The certificates of a false view-change, and the request that they would put at number 1. */
const CLAIMS: readonly (readonly [readonly Certificate[], ClientRequest])[] = [
  [[UNPROVEN], B],
  [[{ prePrepare: proposal(1, A, 1), prepares: [] }], A],
  [[{ prePrepare: RIVAL, prepares: prepares(RIVAL, 's4') }], B],
  [[UNPROVEN, certificate(FIRST)], B],
  [[certificate(FIRST), UNPROVEN], B],
];

function falseNewViews(view: number): readonly NewView[] {
  const withOwn = (own: readonly Certificate[]) => [...loyal(view), viewChange('s2', view, own)];
  const first = proposal(1, A, view);
  return [
    ...CLAIMS.map(([own, asked]) => newView(view, withOwn(own), [proposal(1, asked, view)])),
    newView(view, [viewChange('s2', view)]),
    // The client has signed two texts with one timestamp.
    newView(view, withOwn([]), [proposal(1, request('x'), view)]),
    // O has the right length, but lacks number 2.
    newView(view, withOwn([certificate(proposal(2, B))]), [first, first]),
  ];
}

/** The rules object to a new-view that rests on the false view-change. */
async function asPrimary(subject: Subject<Pbft>): Promise<void> {
  for (const history of historiesBefore(OWN_VIEW)) {
    for (const [claimed] of CLAIMS) {
      const lie = viewChange('s2', OWN_VIEW, claimed);
      const primary = await new Solo(subject, 's3').gets(...history, lie, ...loyal(OWN_VIEW));
      primary.expectSent(
        { kind: 'new-view', view: OWN_VIEW },
        'it is the primary of that view, and s1 and s4 have sent valid view-changes',
      );
    }
  }
}

/** The rules object to any prepare in the new view. */
async function asBackup(subject: Subject<Pbft>): Promise<void> {
  const lies = falseNewViews(TRAITORS_VIEW);
  for (const history of historiesBefore(TRAITORS_VIEW)) {
    for (const lie of lies)
      await new Solo(subject, 's3').gets(...history, lie, proposal(3, B, TRAITORS_VIEW));
  }
}

/**
 * s3 has a valid view-change of each replica, and O fits these. In the new-view, one of them claims a checkpoint without a proof.
 * The rules object to a vote above the water marks.
 */
async function withSwappedViewChange(subject: Subject<Pbft>): Promise<void> {
  const known = ['s1', 's2', 's4'].map((by) => viewChange(by, TRAITORS_VIEW));
  const claim = (by: string) => viewChange(by, TRAITORS_VIEW, [], checkpoints(4, 's2'));
  for (const lie of [claim('s2'), forged(claim('s3')), forged(claim('s4'))]) {
    const others = known.filter(({ signer }) => signer !== lie.signer).slice(0, 2);
    await new Solo(subject, 's3').gets(
      ...known,
      newView(TRAITORS_VIEW, [...others, lie]),
      proposal(WINDOW + 1, B, TRAITORS_VIEW),
    );
  }
}

const everyCheck = labTest<Pbft>({
  id: 'D41',
  title: 'a proof gets every check, whatever the replica knows already',
  reading: VIEW_CHANGES,
  guide:
    'Check a view-change or a new-view with a function that reads only that message. Skip no part because you know its signer, its number or its request.',
  run: async (subject) => {
    await asPrimary(subject);
    await asBackup(subject);
    await withSwappedViewChange(subject);
  },
});

export const anyHistory = explainedTest(everyCheck, swappedViewChange);
