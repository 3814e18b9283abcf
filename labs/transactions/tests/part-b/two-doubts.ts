// Part B. Scenes of B10, in which a participant is in doubt about two transactions, at once or one after the other.

import { PATIENCE_MS } from '../../given.ts';
import { mentions } from '../causes/mentions.ts';
import { begin, settle, untilPrepared } from '../commit-rules.ts';
import { ends, isolate, type Run, WITHIN_MS } from '../run.ts';

/** The helper has aborted the transaction, and p2 still sends it messages about it, without a reply. */
function silentHelper(cluster: Run, helper: string, transaction: string) {
  const isRecent = ({ atMs, message }: { readonly atMs: number; readonly message: unknown }) =>
    atMs > cluster.nowMs - WITHIN_MS / 2 && mentions(message, transaction);
  const at = cluster
    .delivered((act) => act.from === 'p2' && act.node === helper && isRecent(act))
    .at(-1);
  const replies = cluster.sent((act) => act.node === helper && act.to === 'p2' && isRecent(act));
  const abort = cluster
    .outputs('decided')
    .find(({ node, data }) => node === helper && data?.transaction === transaction);
  if (at === undefined || abort === undefined || replies.length > 0) return undefined;
  return {
    sentence: `${helper} decided ${transaction} in #${abort.event}. It still gets messages of p2 about ${transaction}, the last in #${at.event}, and does not reply`,
    at,
    advice:
      'A participant tells an asker each outcome that it knows, also while it is in doubt about another transaction.',
  };
}

/** Only `early` knows the outcome of t1, and only `late` that of t2. */
export async function doubtsTwice(cluster: Run, early: string, late: string): Promise<void> {
  const decisionOn = (transaction: string) =>
    cluster
      .outputs('decided')
      .find(({ node, data }) => node === 'p2' && data?.transaction === transaction);
  const votes = () => cluster.outputs('prepared').filter(({ node }) => node === 'p2');
  for (const node of [early, late]) cluster.cutOneWay(node, 'c1');
  begin(cluster, 't1', early);
  begin(cluster, 't2', late);
  await cluster.runUntil(() => new Set(votes().map(({ data }) => data?.transaction)).size === 2, {
    withinMs: WITHIN_MS,
    what: "p2 outputs 'prepared' for t1 and for t2",
  });
  cluster.crash('c1');
  isolate(cluster, late);
  await cluster.runFor(4 * PATIENCE_MS);
  cluster.heal();
  await cluster.runUntil(() => decisionOn('t1') !== undefined && decisionOn('t2') !== undefined, {
    withinMs: WITHIN_MS,
    what: "p2 outputs 'decided' for t1 and for t2",
    cause: () =>
      silentHelper(cluster, early, 't1') ??
      silentHelper(cluster, late, 't2') ?? {
        sentence: `c1 crashed while p2 was in doubt about both. ${early} has no work for t1, and ${late} none for t2. ${late} was cut off for ${4 * PATIENCE_MS} ms`,
        at: decisionOn('t1') ?? decisionOn('t2') ?? votes().at(-1),
        advice:
          'A participant asks the others about each transaction that is in doubt. Each needs its own timer for that, and the outcome of one must not stop the questions about another.',
      },
  });
}

const SILENCE_MS = 300;
const ASK_LATE =
  'A question makes a participant abort if it has not voted yet. So ask the others only after PATIENCE_MS in doubt, and count that time for each transaction from its own yes.';

/** p1 has been in doubt about t1 for long. That must not make it ask p2 about t2 before p2 could vote. */
export async function doubtsAgain(cluster: Run): Promise<void> {
  begin(cluster);
  await untilPrepared(cluster, 'p1');
  for (const from of ['c1', 'p2', 'p3']) cluster.cutOneWay(from, 'p1');
  await cluster.runFor(4 * PATIENCE_MS);
  cluster.heal();
  await settle(cluster);
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links: [['c1', 'p2']], forMs: SILENCE_MS });
  await ends(
    cluster,
    begin(cluster, 't2'),
    'committed',
    `p2 missed the request for its vote for only ${SILENCE_MS} ms. Before that, p1 had been in doubt about t1 for long`,
    ASK_LATE,
  );
}

/** p1 is still in doubt about t1 when it votes on t2. Its questions about t1 must leave t2 out. */
export async function doubtsMeanwhile(cluster: Run, doubtMs: number): Promise<void> {
  begin(cluster);
  await untilPrepared(cluster, 'p1');
  for (const from of ['c1', 'p2', 'p3']) cluster.cutOneWay(from, 'p1');
  await cluster.runFor(doubtMs);
  cluster.heal();
  // p1 can vote and ask p2, but gets no reply to its questions.
  const links: [string, string][] = [
    ['c1', 'p2'],
    ['p1', 'c1'],
    ['p2', 'p1'],
    ['p3', 'p1'],
  ];
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links, forMs: SILENCE_MS });
  await ends(
    cluster,
    begin(cluster, 't2'),
    'committed',
    `p1 and p2 were silent for only ${SILENCE_MS} ms. p1 was still in doubt about t1 when it voted on t2`,
    ASK_LATE,
  );
}
