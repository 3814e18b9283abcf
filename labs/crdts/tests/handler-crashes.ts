// The test of parts C, D and F that crashes a node between the effects of one handler.

import {
  explainedTest,
  type Invariant,
  labTest,
  type LabTest,
  type Subject,
  type TestDescription,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../contract.ts';
import { GOSSIP_MS } from '../given.ts';
import { halfSaved } from './causes/half-saved.ts';
import { changesOfDisks } from './disk-changes.ts';
import {
  ask,
  expectShown,
  type Objection,
  reboot,
  replicas,
  type Replicas,
  type Request,
  settle,
  shownBy,
} from './replicas.ts';

interface HandlerCrashes extends TestDescription {
  readonly roles: Readonly<Record<string, number>>;
  readonly invariants: readonly Invariant<Crdts>[];
  readonly judge: (cluster: Replicas) => Objection | undefined;
  /** The node that gets the updates. */
  readonly writer: NodeId;
  /** A node that learns of them by messages. */
  readonly reader: NodeId;
  /** An update before the crash, and one after it. */
  readonly updates: readonly [Request, Request];
  /** Scenes that only one part needs. */
  readonly lastScenes?: readonly ((subject: Subject<Crdts>) => Promise<void>)[];
}

const UPDATE_AT_MS = 30;
export const MOST_EFFECTS = 8;

async function expectOutputAtRestart(cluster: Replicas, node: NodeId): Promise<void> {
  const since = cluster.eventCount;
  // The planned crash has not struck if the handler had fewer effects this time.
  if (cluster.isUp(node)) cluster.resume(node);
  await reboot(cluster, node);
  cluster.expect(
    cluster.outputs().some((act) => act.node === node && act.event > since),
    `${node} restarted, and made no output`,
    cluster.acts.findLast((act) => act.kind === 'started' && act.node === node),
    'In onStart, read the disk, and then make the same output as after a change.',
  );
}

/** A run without faults finds the handlers in which the two nodes first save an update. Each further run crashes one of them. */
export function handlerCrashes({
  roles,
  invariants,
  judge,
  writer,
  reader,
  updates: [first, second],
  lastScenes = [],
  ...description
}: HandlerCrashes): LabTest {
  const test = labTest<Crdts>({
    ...description,
    run: async (subject) => {
      const begin = (): Replicas => {
        const cluster = replicas(subject, roles, invariants);
        cluster.request(writer, first, { atMs: UPDATE_AT_MS });
        return cluster;
      };
      const calm = begin();
      await calm.runUntil(() => calm.responses().length > 0, {
        withinMs: UPDATE_AT_MS + GOSSIP_MS,
        what: `${writer} answers without waiting for another replica`,
      });
      await settle(calm, judge);
      const changes = changesOfDisks(calm);
      for (const node of [writer, reader]) {
        const own = calm.acts.filter((act) => act.node === node && act.atMs >= UPDATE_AT_MS);
        const handler = own.find(({ event }) => changes.has(event)) ?? own[0];
        if (handler === undefined) continue;
        const effects = own.filter(({ event }) => event === handler.event).length - 1;
        // A crash after the last effect is one between two handlers, which other tests have.
        for (let afterEffects = 1; afterEffects < Math.min(effects, MOST_EFFECTS); afterEffects++) {
          const cluster = begin();
          await cluster.runFor(handler.atMs - 1);
          cluster.crash(node, { afterEffects, ignoreTimers: true });
          await cluster.runFor(2);
          const shown = shownBy(cluster, node);
          await expectOutputAtRestart(cluster, node);
          if (node === writer && shown !== undefined && shown.atMs >= UPDATE_AT_MS)
            expectShown(
              cluster,
              [node],
              shown.data?.value,
              'it showed its own update before it had saved it, and crashed',
            );
          await ask(cluster, writer, second);
          await settle(cluster, judge);
        }
      }
      for (const scene of lastScenes) await scene(subject);
    },
  });
  return explainedTest(test, halfSaved);
}
