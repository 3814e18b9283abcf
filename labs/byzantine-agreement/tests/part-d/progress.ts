import {
  clusterProperty,
  explainedTest,
  holds,
  type LabTest,
  labTest,
  lies,
  type Need,
  oneWayCuts,
  partitions,
} from '@netsplit/harness';
import type { Fault, NodeId } from '@netsplit/simulator';
import type { Pbft } from '../../contract.ts';
import { VIEW_TIMEOUT_MS } from '../../given.ts';
import { overdueView } from '../causes/overdue-view.ts';
import { DELAY_NOT_TIME, LATE_START_MS } from '../late-start.ts';
import { pbftRules } from '../pbft-rules.ts';
import { LIVENESS, VIEW_CHANGES } from '../readings.ts';
import {
  allAnswered,
  append,
  EVENTUALLY_MS,
  lyingReplicas,
  replicas,
  services,
  Solo,
} from '../replicas.ts';
import { A, B, commits, forged, letter, newView, phases, proposal, viewChange } from '../script.ts';
import { aCutLostAMessage, aLiarSpoke, cutOffs, fromLies } from '../traitors.ts';

const silent = (node: NodeId, atMs = 0): Fault => ({ kind: 'lie', atMs, node, how: 'silent' });

const timers = labTest<Pbft>({
  id: 'D8',
  title: 'a backup suspects a primary that starves a request, and no other primary',
  reading: LIVENESS,
  guide:
    'The timer belongs to the oldest waiting request. Only the execution of that request stops it: neither a retry nor another client’s request does. Then start it anew for the next waiting request, or cancel it if none waits. A request that is executed or has a false signature starts no timer.',
  run: async (subject) => {
    const starved = new Solo(subject, 's3');
    for (let sequence = 1; sequence <= 7; sequence++) {
      await starved.gets(B, letter(sequence), ...phases(proposal(sequence, letter(sequence))));
      await starved.cluster.runFor(VIEW_TIMEOUT_MS / 4);
    }
    starved.expectSent(
      { kind: 'view-change' },
      'the request of c2 has waited for twice VIEW_TIMEOUT_MS',
    );

    const second = await new Solo(subject, 's3').gets(A, B, ...phases(proposal(1, A)));
    await second.cluster.runFor(2 * VIEW_TIMEOUT_MS);
    second.expectSent(
      { kind: 'view-change' },
      'the request of c2 still waits after that of c1 was executed',
      'Keep each waiting request, and start the timer again for the next one when the oldest is executed. Both requests have the timestamp 1 here, so tell them apart by their clients, too.',
    );

    const asking = ['s1', 's2', 's4'].map((by) => viewChange(by, 1));
    const moved = await new Solo(subject, 's3').gets(B, ...asking, newView(1, asking), B);
    await moved.cluster.runFor(4 * VIEW_TIMEOUT_MS);
    moved.cluster.expect(
      moved.sent({ kind: 'view-change', view: 2 }) !== undefined,
      's3 has not asked for view 2, although the request of c2 has waited in view 1 for twice the doubled timeout',
      moved.cluster.delivered(({ message }) => message.kind === 'new-view').at(-1),
      'Start the timer again when you enter a view with a waiting request. The new primary may be a traitor, too.',
    );

    const content = await new Solo(subject, 's3').gets(A);
    await content.cluster.runFor(0.8 * VIEW_TIMEOUT_MS);
    await content.gets(...phases(proposal(1, A)), A, forged(B));
    await content.cluster.runFor(4 * VIEW_TIMEOUT_MS);
    content.expectNoViewChange('no valid request has waited for VIEW_TIMEOUT_MS');

    const late = new Solo(subject, 's3');
    await late.cluster.runFor(LATE_START_MS);
    await late.gets(B);
    await late.cluster.runFor(0.8 * VIEW_TIMEOUT_MS);
    const hasty = late.sent({ kind: 'view-change' });
    late.cluster.expect(
      hasty === undefined,
      `s3 asked for another view, although its first request came at ${LATE_START_MS} ms, and has not waited for VIEW_TIMEOUT_MS`,
      hasty,
      'Count the time from the arrival of the request, not from the start or the last execution. An idle primary is not faulty.',
    );
    await late.cluster.runFor(1.2 * VIEW_TIMEOUT_MS);
    late.expectSent(
      { kind: 'view-change' },
      `a request came at ${LATE_START_MS} ms, and has waited for twice VIEW_TIMEOUT_MS. One that comes at 0 ms does make s3 leave its view`,
      DELAY_NOT_TIME,
    );
  },
});

const joining = labTest<Pbft>({
  id: 'D9',
  title: 'f + 1 replicas can start a view change, and f cannot',
  reading: LIVENESS,
  guide:
    'Join when f + 1 different replicas ask for views above yours, and take the lowest of these views. Count a view-change only if a replica has signed it. Ignore an invalid new-view.',
  run: async (subject) => {
    const backup = await new Solo(subject, 's3').gets(
      viewChange('s4', 7),
      viewChange('s4', 7),
      viewChange('s4', 11),
      newView(3, []),
      viewChange('c2', 7),
      forged(viewChange('s1', 7)),
    );
    await backup.getsFrom('s4', viewChange('c1', 7));
    backup.expectNoViewChange('s4 is the only replica that wants one');
    await backup.gets(viewChange('s2', 1));
    backup.expectSent(
      { kind: 'view-change', view: 1 },
      's2 asks for that view and s4 for a later one',
    );
    await backup.cluster.runFor(4 * VIEW_TIMEOUT_MS);
    backup.cluster.expect(
      backup.sent({ kind: 'view-change', view: 2 }) !== undefined,
      's3 has not asked for view 2 after twice its timeout, although s2 and s3 ask for view 1 and s4 for a later one',
      backup.sent({ kind: 'view-change' }),
      'Start the timer when 2f + 1 replicas, you included, ask for your new view or a later one. Keep the view-changes for later views when you leave a view. If the timer fires, ask for the next view. If you repeat your view-change, do not start the timer again. If s3 has asked for view 7, it has counted two view-changes of s4 as two replicas.',
    );

    const changing = await new Solo(subject, 's3').gets(
      ...[1, 3].flatMap((view) => [viewChange('s1', view), viewChange('s4', view)]),
    );
    changing.expectSent(
      { kind: 'view-change', view: 3 },
      's1 and s4 have gone on from view 1 to that view',
      'Join f + 1 replicas that ask for later views also while you wait for a new-view. A replica’s view-change for a higher view counts although you have an earlier one of it.',
    );

    const ofSeven = await new Solo(subject, 's3', 7).gets(viewChange('s4', 1), viewChange('s5', 1));
    ofSeven.expectNoViewChange('only two replicas want one, and f is 2');
    await ofSeven.gets(viewChange('s6', 1));
    ofSeven.expectSent({ kind: 'view-change', view: 1 }, 'three replicas ask for it, and f is 2');
    await ofSeven.cluster.runFor(4 * VIEW_TIMEOUT_MS);
    const hasty = ofSeven.sent({ kind: 'view-change', view: 2 });
    ofSeven.cluster.expect(
      hasty === undefined,
      's3 gave up view 1, although only four replicas have asked for it, and 2f + 1 is 5',
      hasty,
      'Start the timer only when 2f + 1 replicas ask for your new view or a later one. A replica that runs ahead cannot vote in the view that the others enter.',
    );
  },
});

const badPrimaries = labTest<Pbft>({
  id: 'D10',
  title: 'the service outlives primaries that are silent, lie or equivocate',
  reading: VIEW_CHANGES,
  guide:
    'Follow one request: the client retries, the backups time out, the next primary sends its new-view, and then gives the waiting request a number.',
  run: async (subject) => {
    await append(replicas(subject, { faults: [silent('s1', 135)] }), 'abcdefghij', EVENTUALLY_MS);
    const garbles: Fault = {
      kind: 'lie',
      atMs: 0,
      node: 's1',
      how: 'equivocate',
      values: { text: ['?'] },
    };
    await append(
      replicas(subject, { size: 7, faults: [garbles, silent('s2')] }),
      'ab',
      EVENTUALLY_MS,
    );

    // Only s3 executes "b" as number 1. The next primary, s2, has accepted another request for that number.
    const cluster = replicas(subject, { puppets: ['s1', 'c2'] });
    const first = proposal(1, B);
    cluster.request('s1', { kind: 'send', to: ['s3', 's4'], message: first });
    cluster.request('s1', { kind: 'send', to: ['s2'], message: proposal(1, null) });
    for (const message of commits(first, 's1'))
      cluster.request('s1', { kind: 'send', to: ['s3'], message });
    await append(cluster, 'a', EVENTUALLY_MS);
  },
});

const slowNetwork = labTest<Pbft>({
  id: 'D11',
  title: 'the timeout grows until a view lasts long enough for a slow network',
  reading: LIVENESS,
  guide:
    'Double the timeout with each view change, and use it for both timers: that of the new-view, and that of a waiting request. Set it back only when a request is executed, not when a view begins.',
  run: async (subject) => {
    const cluster = replicas(subject, { network: { delayMs: 700 } });
    const asked = cluster.request('c1', { kind: 'append', text: 'a' });
    while (!asked.answered && cluster.nowMs < EVENTUALLY_MS) {
      await cluster.runFor(1000);
      // After eight doublings a view would last longer than this test.
      const hasty = cluster.sent(
        ({ message }) => message.kind === 'view-change' && message.view > 8,
      )[0];
      cluster.expect(
        hasty === undefined,
        `${hasty?.node} has given up nine views, each before messages of 700 ms could finish a request`,
        hasty,
      );
    }
    cluster.expect(
      asked.answered,
      `c1 has no answer after ${EVENTUALLY_MS} ms, although no replica is faulty and every message arrives after 700 ms`,
      cluster.sent(({ message }) => message.kind !== 'request').at(-1) ?? asked,
      'First make D4 to D10 and D18 pass. Then find the view in which each replica ends, and the message or timer that it waits for.',
    );
    cluster.expect(
      cluster.sent().some(({ message }) => message.kind === 'view-change'),
      'no replica asked for another view, although the request waited for more than twice VIEW_TIMEOUT_MS',
      asked,
      'First make D4 to D10 pass.',
    );
  },
});

const aRequestWasCarriedOver: Need<Pbft> = {
  mark: 'a new view carried a prepared request over',
  when: (cluster) =>
    cluster
      .sent()
      .some(({ message }) => message.kind === 'new-view' && message.prePrepares.length > 0),
};

/** Holds back the messages of the first primary for long enough that the backups replace it. */
const slowPrimary = fromLies('slow primary', lyingReplicas(), ({ atMs }) => ({
  kind: 'hold',
  atMs,
  nodes: ['s1'],
  forMs: 3 * VIEW_TIMEOUT_MS,
}));

const alwaysSafe = clusterProperty<Pbft>({
  id: 'D12',
  title:
    'no correct node takes a wrong step while views change, f replicas lie and the network is cut',
  reading: VIEW_CHANGES,
  guide:
    'First make D1 to D10 pass. A request may stay without an answer here, but every message needs its proof.',
  violates: 'correct replicas agree on the order of requests across views',
  scene: services({
    network: { delayMs: [1, 30], duplicateProbability: [0, 0.1] },
    operations: [2, 6],
    withinMs: 400,
    faults: [lyingReplicas(), slowPrimary, partitions({ forMs: [50, 800] }), oneWayCuts()],
  }),
  invariants: pbftRules,
  check: (cluster) => cluster.runFor(3 * VIEW_TIMEOUT_MS),
  needs: [aRequestWasCarriedOver, aLiarSpoke(), aCutLostAMessage()],
});

const eventuallyLive = clusterProperty<Pbft>({
  id: 'D13',
  title:
    'every request is answered although f replicas fall silent, links stall and clients are cut off',
  reading: LIVENESS,
  guide:
    'Find the view in which each correct replica ends. Has one dropped a message that came early, or does one wait without a timer?',
  violates: 'every request is answered once messages arrive in time',
  scene: services({
    network: { delayMs: [1, 30], duplicateProbability: [0, 0.1] },
    operations: [2, 6],
    withinMs: 400,
    faults: [
      fromLies('silence', lyingReplicas(), ({ node, atMs }) => silent(node, atMs)),
      slowPrimary,
      holds({ forMs: [50, 2000] }),
      cutOffs(lies({ roles: ['client'] })),
    ],
    maxFaults: 4,
  }),
  invariants: pbftRules,
  check: allAnswered(EVENTUALLY_MS),
  needs: [aRequestWasCarriedOver, aCutLostAMessage()],
  maxEvents: 100_000,
});

export const partDProgress: readonly LabTest[] = [
  timers,
  joining,
  explainedTest(badPrimaries, overdueView),
  slowNetwork,
  alwaysSafe,
  eventuallyLive,
];
