// The first scenes of D2. Each disturbs a handoff in one way, so a failure names one step of the merge. Their order matters.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS } from '../../given.ts';
import { CHAIN, invariants, lostByLateMessage, runToMessage } from '../handoff-rules.ts';
import { ask, replicas, type Replicas, settle } from '../replicas.ts';
import { wrongCount } from '../rules.ts';
import { count } from '../specifications.ts';

type Link = { readonly from: NodeId; readonly to: NodeId };

/** The round whose messages are late: one before the first count, the one that opens its slot, or the one with its token. */
type Late = 'idle' | 'slot' | 'token';

const STATES: Link = { from: 'p1', to: 'g1' };
const REPLIES: Link = { from: 'g1', to: 'p1' };
const LATE_MS = 10 * GOSSIP_MS;

const DISCARD_TOKEN =
  'Discard a token only if the destination clock of the reply is greater than that of the token, and the reply no longer has its slot (step 5).';

interface Scene {
  readonly story: string;
  readonly advice: string;
  readonly play: (cluster: Replicas) => Promise<void>;
}

async function countWithCopies(cluster: Replicas, link: Link): Promise<void> {
  cluster.inject({ kind: 'link', atMs: 0, ...link, duplicateProbability: 1 });
  await ask(cluster, 'p1', count(1));
}

/** Later messages overtake the late ones, and end the handoff. */
async function countWithLateRound(
  cluster: Replicas,
  link: Link,
  late: Late = 'slot',
): Promise<void> {
  const atMs = late === 'token' ? 1.5 * GOSSIP_MS : 0;
  const forMs = late === 'token' ? GOSSIP_MS : 1.5 * GOSSIP_MS;
  cluster.inject({ kind: 'link', atMs, ...link, delayMs: LATE_MS, forMs });
  if (late === 'idle') await cluster.runFor(forMs);
  await ask(cluster, 'p1', count(1));
  await cluster.runFor(Math.max(0, LATE_MS - 2.5 * GOSSIP_MS - cluster.nowMs));
}

/** A cut would also drop the late messages that are under way. */
async function loseStatesUntilLateRound(cluster: Replicas): Promise<void> {
  const forMs = Math.max(1, LATE_MS + 3 * GOSSIP_MS - cluster.nowMs);
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, ...STATES, lossProbability: 1, forMs });
  await cluster.runFor(forMs);
}

/** After a state and its reply, the phone has a token, and sends it in its next round. */
async function holdSecondToken(cluster: Replicas, link: Link, late: Late): Promise<void> {
  await countWithLateRound(cluster, link, late);
  await ask(cluster, 'p1', count(10));
  await runToMessage(cluster, 'p1', 2);
  await loseStatesUntilLateRound(cluster);
}

const SCENES: readonly Scene[] = [
  {
    story: 'Each message from g1 to p1 arrived twice',
    advice:
      'The copy of a reply must leave p1 as it is. Keep a token while the reply still has its slot (step 5). Make only one token for a slot: advance the source clock, and compare it with that of the slot (step 6).',
    play: (cluster) => countWithCopies(cluster, REPLIES),
  },
  {
    story: 'Each message from p1 to g1 arrived twice',
    advice:
      'The copy of a state must leave the slot as it is, or the token finds another one. Discard a slot only if the source clock of the sender is greater than that of the slot, and not if it is equal (step 2). Create a slot only if the sender has none (step 3).',
    play: (cluster) => countWithCopies(cluster, STATES),
  },
  {
    story: 'The first messages of p1 reached g1 a second late. Then p1 counted 10',
    advice:
      'A late state opens a slot for a source clock that has moved on, and that slot blocks every later handoff. Discard a slot when the source clock of its sender has passed it (step 2).',
    play: async (cluster) => {
      await countWithLateRound(cluster, STATES);
      await cluster.runFor(LATE_MS / 2);
      await ask(cluster, 'p1', count(10));
    },
  },
  {
    story:
      'The first messages of g1 reached p1 a second late, when p1 had counted 10 and could not reach g1',
    advice:
      'A late reply offers a slot that is gone, and a token for it fits nowhere. Create a token only if the slot has your present source clock, and advance that clock with each token (step 6).',
    play: async (cluster) => {
      await countWithLateRound(cluster, REPLIES);
      cluster.request('p1', count(10), { atMs: cluster.nowMs + GOSSIP_MS / 10 });
      await loseStatesUntilLateRound(cluster);
    },
  },
  {
    story: 'Messages of g1 from before any count reached p1 in the middle of the handoff of 10',
    advice: `A late reply has no slot, because it is older than the slot. ${DISCARD_TOKEN}`,
    play: (cluster) => holdSecondToken(cluster, REPLIES, 'idle'),
  },
  {
    story: 'The first messages of g1 reached p1 a second late, in the middle of the handoff of 10',
    advice: `A late reply has an older slot, which says nothing about the new token. ${DISCARD_TOKEN}`,
    play: (cluster) => holdSecondToken(cluster, REPLIES, 'slot'),
  },
  {
    story: 'The first messages of p1 reached g1 a second late, in the middle of the handoff of 10',
    advice:
      'A late state has a smaller source clock than the open slot, and must leave that slot as it is. Discard a slot only for a greater source clock (step 2), and never replace one (step 3). Fill it only with a token that has both of its clocks (step 1).',
    play: (cluster) => holdSecondToken(cluster, STATES, 'slot'),
  },
  {
    story: 'Messages of p1 from the handoff of 1 reached g1 in the middle of the handoff of 10',
    advice:
      'A late token must not use up a newer slot. Fill a slot only with a token that has both of its clocks (step 1). Leave the slot as it is if the token does not fit, even if the sender holds 0: discard a slot only for a greater source clock (step 2).',
    play: (cluster) => holdSecondToken(cluster, STATES, 'token'),
  },
];

export async function expectSingleDelaysToBeHarmless(subject: Subject<Crdts>): Promise<void> {
  // Code that fails without any fault must not get the advice of a scene.
  const calm = replicas(subject, CHAIN, invariants);
  for (const by of [1, 10]) {
    await ask(calm, 'p1', count(by));
    await settle(calm, (cluster) => {
      const objection = wrongCount(cluster);
      const advice = 'No message was late, lost or repeated in this run. First make D1 pass.';
      return objection && { ...objection, advice };
    });
  }
  for (const { story, advice, play } of SCENES) {
    const cluster = replicas(subject, CHAIN, invariants);
    await play(cluster);
    await settle(cluster, () => {
      const objection = lostByLateMessage(cluster);
      return objection && { ...objection, sentence: `${objection.sentence}. ${story}`, advice };
    });
  }
}
