import { clusterProperty, crashes, linkFaults, oneWayCuts } from '@netsplit/harness';
import { partitions, requests, scene } from '@netsplit/harness';
import type { FaultArbitrary, LabTest, Liveness, Need, Scene } from '@netsplit/harness';
import fc from 'fast-check';
import type { BroadcastRequest, TreeBroadcast } from '../../contract.ts';
import { deliversOnceWhatWasBroadcast } from '../broadcasts.ts';
import { readsTellWhatWasDelivered, whatIsLost, type GroupAct } from '../broadcasts.ts';
import { whyLost } from '../causes/lost-text.ts';
import { nothingGrows } from './growth.ts';

// Part C: what holds whatever happens to the network and to the nodes.

const REPAIR = { work: 'leitao-2007', section: 'Fault Tolerance and Tree Repair' };

const request: fc.Arbitrary<BroadcastRequest> = fc.oneof(
  {
    weight: 3,
    arbitrary: fc.integer({ min: 1, max: 999 }).map((number) => asked(`no. ${number}`)),
  },
  { weight: 1, arbitrary: fc.constant<BroadcastRequest>({ kind: 'read' }) },
);

function asked(text: string): BroadcastRequest {
  return { kind: 'broadcast', text };
}

const badNetwork: readonly FaultArbitrary[] = [
  partitions({ forMs: [500, 8000] }),
  oneWayCuts(),
  linkFaults({
    lossProbability: [0.3, 1],
    duplicateProbability: [0, 0.5],
    delayMs: [50, 1500],
    forMs: [500, 5000],
  }),
];

const badNodes = crashes({ forMs: [100, 2000], afterEffects: 6 });

function groups(
  role: string,
  faults: readonly FaultArbitrary[],
  [least, most]: readonly [number, number] = [2, 7],
): Scene<TreeBroadcast> {
  return scene<TreeBroadcast>({
    nodes: { [role]: [least, most] },
    network: {
      delayMs: [1, 200],
      lossProbability: [0, 0.3],
      duplicateProbability: [0, 0.2],
    },
    workload: requests({ to: role, request }),
    operations: [1, 14],
    withinMs: 6000,
    faults,
    maxFaults: 4,
  });
}

/**
 * With the reference, at least two neighbours send a node their digests, each every four seconds. In a minute these are 30
 * attempts to bring a missing text. At worst a third of such attempts succeed: all 30 fail with a probability of five in a million.
 */
const nothingIsLost: Liveness<TreeBroadcast> = {
  goal: (cluster) => whatIsLost(cluster) === undefined,
  withinMs: 60_000,
  what: 'whatever a node that stayed up broadcast or delivered, all that are up have delivered',
  cause: (cluster) => {
    const lost = whatIsLost(cluster);
    if (lost === undefined) return undefined;
    const text = textOf(lost.at);
    const stop = text === undefined ? undefined : whyLost(cluster, text);
    return stop === undefined
      ? { sentence: lost.why, at: lost.at }
      : { ...stop, sentence: `${lost.why}. ${stop.sentence}`, at: stop.at ?? lost.at };
  },
};

/** The text of a broadcast or of a delivery. */
function textOf(act: GroupAct | undefined): string | undefined {
  if (act?.kind === 'output') return act.data.text;
  return act?.kind === 'requested' && 'text' in act.request ? act.request.text : undefined;
}

const invariants = [deliversOnceWhatWasBroadcast, readsTellWhatWasDelivered];

const aPartitionCutTheWayOff: Need<TreeBroadcast> = {
  mark: 'a partition cut a message off',
  when: ({ acts }) => acts.some((act) => act.kind === 'dropped' && act.why === 'cut'),
};

const aTextCameLate: Need<TreeBroadcast> = {
  mark: 'a text was delivered seconds after it was broadcast',
  when: ({ acts }) => {
    const askedAt = new Map<string, number>();
    return acts.some((act) => {
      if (act.kind === 'requested' && act.request.kind === 'broadcast') {
        askedAt.set(act.request.text, act.atMs);
      }
      return act.kind === 'output' && act.atMs > (askedAt.get(act.data.text) ?? 0) + 2000;
    });
  },
};

const aNodeCameBackAndCaughtUp: Need<TreeBroadcast> = {
  mark: 'a node came back, and delivered what it had delivered before its crash',
  when: ({ acts }) => {
    const before = new Set<string>();
    const crashed = new Set<string>();
    return acts.some((act) => {
      if (act.kind === 'crashed') crashed.add(act.node);
      if (act.kind !== 'output') return false;
      const it = `${act.node} ${act.data.text}`;
      if (crashed.has(act.node) && before.has(it)) return true;
      before.add(it);
      return false;
    });
  },
};

const nothingIsLostInTheNetwork = clusterProperty<TreeBroadcast>({
  id: 'C5',
  title: 'whatever the network does, nothing is delivered twice, and in the end nothing is lost',
  reading: REPAIR,
  guide:
    'A message of yours that is never repeated was lost: the text, word of it, the graft, or what it brings. What is ' +
    'repeated for ever, to every neighbour in turn, needs no acknowledgement.',
  violates: 'all nodes deliver the same texts, each once',
  scene: groups('broadcaster', badNetwork),
  invariants,
  liveness: nothingIsLost,
  needs: [aPartitionCutTheWayOff, aTextCameLate],
});

const whoComesBackCatchesUp = clusterProperty<TreeBroadcast>({
  id: 'C6',
  title: 'a node that crashes and comes back gets what the others have',
  reading: { work: 'leitao-2007', section: 'Dynamic Membership' },
  guide:
    'A node that comes back has no texts, and gets them through the digests of its neighbours. So send a digest to each neighbour in turn, on the links of the tree too, even without news.',
  violates: 'all nodes that are up deliver the same texts, each once in a life',
  // With few nodes, a node that came back is more often asked to broadcast again.
  scene: groups('broadcaster', [badNodes, ...badNetwork], [2, 4]),
  invariants,
  liveness: nothingIsLost,
  needs: [aNodeCameBackAndCaughtUp, aTextCameLate],
});

const whoWaitsLosesNothing = clusterProperty<TreeBroadcast>({
  id: 'C9',
  title: 'texts that wait for each other are not lost, whatever happens',
  reading: REPAIR,
  guide:
    'What waits when a link leaves the tree? What waits twice? Word of a text and a graft must do for a batch what ' +
    'they do for a text.',
  violates: 'all nodes that are up deliver the same texts, each once in a life',
  scene: groups('thrifty', [badNodes, ...badNetwork]),
  invariants,
  liveness: nothingIsLost,
  needs: [aPartitionCutTheWayOff, aNodeCameBackAndCaughtUp],
});

export const partCProperties: readonly LabTest[] = [
  nothingIsLostInTheNetwork,
  whoComesBackCatchesUp,
  nothingGrows,
  whoWaitsLosesNothing,
];
