// Part B. Scenes of B11, in which a new coordinator has two transactions, or comes after many others.

import type { Subject } from '@netsplit/harness';
import type { Fault, FaultOf } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { participantsOf } from '../../given.ts';
import { nodesOf } from '../../scenarios/clusters.ts';
import { agreement, begin, settle, untilPrepared, validity } from '../commit-rules.ts';
import { crashAfter, crashPoints, type Run, spread, WITHIN_MS } from '../run.ts';

const MOST_PARTICIPANTS = 9;
const OWN_TURNS = `Each of up to ${MOST_PARTICIPANTS} participants needs a turn of its own as the new coordinator. The last turn must still end within ${WITHIN_MS} ms.`;

function scene(
  subject: Subject<Transactions>,
  participants: number,
  advice: string,
  faults: readonly Fault[] = [],
): Run {
  return subject.cluster({
    nodes: nodesOf({ 'coordinator-3pc': 1, 'participant-3pc': participants }),
    invariants: [validity, agreement(advice)],
    network: { delayMs: 5 },
    faults,
  });
}

/** The crashes of c1 within one of the broadcasts that follow the votes of a finished run, counted from 0. */
export function crashesInBroadcast(calm: Run, broadcast: number): FaultOf<'crash'>[] {
  const votedAtMs = calm.outputs('prepared').at(-1)?.atMs ?? 0;
  const sends = calm.sent(({ node, atMs }) => node === 'c1' && atMs > votedAtMs);
  const time = [...new Set(sends.map(({ atMs }) => atMs))][broadcast];
  const during = crashPoints(calm, ['c1']).filter(({ atMs }) => atMs === time);
  // Several handlers run at that time, so their crashes repeat.
  return [...new Map(during.map((crash) => [crash.afterEffects, crash])).values()];
}

/** c1 crashes while it announces t2, and the first participant that decides t2 crashes at once. */
export async function takesOverTwice(subject: Subject<Transactions>): Promise<void> {
  const runWith = async (...faults: readonly Fault[]) => {
    const cluster = scene(
      subject,
      3,
      'c1 crashed while t1 and t2 were open. A new coordinator brings all participants to one state for each transaction, before it decides that one. Keep its progress with the transaction, not in one field for all.',
      faults,
    );
    begin(cluster);
    await cluster.runFor(1);
    begin(cluster, 't2');
    await settle(cluster);
    return cluster;
  };
  for (const crash of spread(crashesInBroadcast(await runWith(), 1), 6)) {
    const cluster = await runWith(crash);
    const decision = cluster.outputs('decided').find(({ data }) => data?.transaction === 't2');
    if (decision === undefined) continue;
    const effects = cluster.acts.filter(({ event }) => event === decision.event).indexOf(decision);
    await runWith(crash, crashAfter(effects, decision));
  }
}

/** Only the first participant survives, or the last one, or the last two. */
export async function outlivesMany(subject: Subject<Transactions>): Promise<void> {
  for (const survivor of ['p1', `p${MOST_PARTICIPANTS}`]) {
    const cluster = scene(subject, MOST_PARTICIPANTS, OWN_TURNS);
    begin(cluster);
    await untilPrepared(cluster, survivor);
    for (const node of cluster.nodes) if (node !== survivor) cluster.crash(node);
    await cluster.runUntil(() => cluster.outputs('decided').length > 0, {
      withinMs: WITHIN_MS,
      what: `${survivor} outputs 'decided'`,
      cause: () => ({
        sentence: `It has voted yes, and is the only survivor of ${MOST_PARTICIPANTS} participants`,
        at: cluster.outputs('prepared').at(-1),
        advice: OWN_TURNS,
      }),
    });
  }
  const runWith = async (...faults: readonly Fault[]) => {
    const cluster = scene(subject, MOST_PARTICIPANTS, OWN_TURNS, faults);
    begin(cluster);
    await settle(cluster);
    return cluster;
  };
  const calm = await runWith();
  const others = participantsOf(calm.nodes).slice(0, -2);
  for (const crash of crashesInBroadcast(calm, 0).slice(-5))
    await runWith(
      crash,
      ...others.map((node): Fault => ({ kind: 'crash', node, atMs: crash.atMs + 15 })),
    );
}
