// Part G. Shards move while a transaction is open. The advice follows from the answers.

import { invariant, type Invariant, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { type Answer, MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { invariants, rule, store, SWAP } from './groups.ts';
import { isWellFormed, readsOf } from '../history.ts';
import { afterEachSend, type Run, spread } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { audit, commits } from '../workloads.ts';

export interface Interruption {
  readonly moves: readonly string[];
  readonly links: [from: string, to: string][];
  readonly forMs: number;
}

/** The advice for each symptom. */
interface Advice {
  readonly ranTwice: string;
  readonly overlapped: string;
  readonly overwritten: string;
  readonly rivalWaits: string;
  readonly firstWaits: string;
}

const WITHOUT_MOVES: Advice = {
  ranTwice:
    'No shard moved in this run. Keep the answer of a finished transaction, and give it again when the client repeats its request. Its reads come from the lists before its writes.',
  overlapped:
    'No shard moved in this run. Lock the keys that are read too, and keep each lock until the writes are applied.',
  overwritten:
    'No shard moved in this run. Remember the finished transactions, so that a repeated prepare or commit changes nothing.',
  rivalWaits:
    'No shard moved in this run. Repeat each message until it has its reply, the decision too. A repeated prepare of a finished transaction must take no lock.',
  firstWaits:
    'No shard moved in this run. Repeat each message until it has its reply. Give the answer of a finished transaction again when the client repeats its request.',
};

const WITH_MOVES: Advice = {
  ranTwice:
    'The client repeated its request at the new group, which did not know the transaction. The answers of finished transactions move with their shard.',
  overlapped:
    'The second transaction used y while the first one was open. Either a move waits until the shard has no locks, or the locks move with it.',
  overwritten:
    'The data changed after the first two transactions had their answers. A shard remembers its finished transactions, so that a repeated prepare or commit changes nothing. That record and all writes move with the shard.',
  rivalWaits:
    'The shard of y has not arrived, or y is still locked. Repeat a decision until the group that has the shard now acknowledges it. A group acknowledges only what it has applied from its log, so one without the shard acknowledges nothing. An entry may be lost or come too late: append each copy of a message that is not applied yet. If a move does not wait for open transactions, those that the shard coordinates move with it.',
  firstWaits:
    'The client must find the new group, and repeats its request there. That group has to finish the transaction or know its answer, so both move with the shard.',
};

/** Whether the answer to the first request, which reads before it appends, shows its own append. */
function sawItself({ operations: [first] }: Run): boolean {
  if (first?.request.kind !== 'transact') return false;
  const observed = { id: first.id, steps: first.request.steps, answer: first.response as Answer };
  return (
    isWellFormed(observed) &&
    readsOf(observed).some(([, list]) => list.some((value) => value.startsWith(`${first.id} `)))
  );
}

function ruleWith(advice: Advice): Invariant<Transactions> {
  return invariant<Transactions>(rule.rule, (report, cluster) =>
    rule.watch((sentence, at, ofAnomaly) => {
      if (sawItself(cluster))
        return report(`r1 ran twice: it read its own append. ${sentence}`, at, advice.ranTwice);
      const begun = cluster.operations.filter(({ node }) => node !== MASTER).length;
      report(sentence, at, ofAnomaly ?? (begun > 2 ? advice.overwritten : advice.overlapped));
    }, cluster),
  );
}

/** Interrupts a transaction of c1 at each step, and begins a rival. Runs without the moves come first, so a mistake that needs no move is not blamed on one. */
export async function movesMidway(
  subject: Subject<Transactions>,
  interruptions: readonly Interruption[],
): Promise<void> {
  const spec = { nodes: groups(1), network: { delayMs: 5 } };
  const calm = store(subject, spec);
  await commits(calm, 'c1', SWAP);
  await calm.runFor(20);
  const times = afterEachSend(calm, ['l1'], 10);
  const cuts = new Map(interruptions.map((one) => [String(one.links), { ...one, moves: [] }]));
  for (const { moves, links, forMs } of [...cuts.values(), ...interruptions]) {
    const advice = moves.length === 0 ? WITHOUT_MOVES : WITH_MOVES;
    const rules = invariants.map((one) => (one === rule ? ruleWith(advice) : one));
    const situation = `${moves.length === 0 ? 'Links were cut' : 'Shards moved'} during r1`;
    for (const atMs of moves.length === 0 ? spread(times, 5) : times) {
      const cluster = store(subject, { ...spec, invariants: rules });
      const first = cluster.request('c1', transact(SWAP));
      await cluster.runFor(atMs);
      for (const text of moves) cluster.request(MASTER, assign(text));
      cluster.inject({ kind: 'cut', atMs, links, forMs });
      const rival = cluster.request('c2', transact('read y, append y'));
      await answeredIn(cluster, rival, situation, advice.rivalWaits);
      await answeredIn(cluster, first, situation, advice.firstWaits);
      await audit(cluster, 'c2');
    }
  }
}
