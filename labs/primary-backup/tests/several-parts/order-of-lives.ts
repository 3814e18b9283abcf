// Parts B and C: the view service or the master has to tell which of two lives of a server is the later one.

import type { LabTest, Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS } from '../../given.ts';
import { lineUpsOf, toldLineUp } from '../causes/line-up.ts';
import { both, join, type Pair, pairOfB, pairOfC } from '../pair.ts';
import { NEXT_VIEW_WITHIN_MS } from '../service.ts';
import { example } from '../test-kinds.ts';

/** Long enough for a restarted server to get a part, and to copy the state. */
const LATE_MS = 3 * NEXT_VIEW_WITHIN_MS;

/** The second time has one more digit. So as text, it comes before the first. */
const RESTARTS_AT_MS = [6000, 10_000];

/** No ping of the first life of s2 arrives before those of the second. */
async function hearTheFirstLifeLast(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const { decider } = pair;
  const cluster = await pair.begin(subject, 0);
  const [atMs, forMs] = [cluster.nowMs, 2 * PING_EVERY_MS];
  await cluster.runFor(forMs);
  cluster.heal();
  const link = { kind: 'link', from: 's2', to: decider, delayMs: LATE_MS } as const;
  cluster.inject({ ...link, atMs: cluster.nowMs, forMs });
  await cluster.runFor(forMs);
  cluster.crash('s2');
  await cluster.runFor(PING_EVERY_MS);
  cluster.restart('s2');
  await join(pair, cluster, 's1', 's2');
  const given = lineUpsOf(cluster).length;
  await cluster.runFor(atMs + LATE_MS + NEXT_VIEW_WITHIN_MS - cluster.nowMs);
  const next = lineUpsOf(cluster)[given];
  const restart = cluster.acts.findLast(({ kind }) => kind === 'started')?.event ?? 0;
  const [late] = cluster.delivered(
    ({ from, node, sentBy, event }) =>
      from === 's2' && node === decider && sentBy < restart && event > restart,
  );
  if (next === undefined || late === undefined || next.act.event < late.event) return;
  cluster.expect(
    false,
    `s2 restarted (#${restart}), and got a part. Only then did ${decider} get a ping of its earlier life (#${late.event}). ${decider} began ${toldLineUp(next)}, although nothing had failed`,
    next.act,
    `A life that ${decider} has never heard of may be an earlier one, so a list of ended lives is not enough. Let each ping say when its server started, and ignore one with an earlier start than you have heard from that server.`,
  );
}

async function restartTwice(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await both(pair, subject, 0);
  const [firstMs = 0, secondMs = 0] = RESTARTS_AT_MS;
  const restartAt = async (atMs: number): Promise<void> => {
    cluster.crash('s2');
    await pair.reach(cluster, 's1', null, 's2 has crashed');
    await cluster.runFor(atMs - cluster.nowMs);
    cluster.restart('s2');
  };
  await restartAt(firstMs);
  await join(pair, cluster, 's1', 's2');
  await restartAt(secondMs);
  await cluster.runUntil(() => lineUpsOf(cluster).at(-1)?.servers[1] === 's2', {
    withinMs: NEXT_VIEW_WITHIN_MS,
    what: `s2 gets a part after its restart at ${secondMs} ms, as it did after that at ${firstMs} ms`,
    cause: () => {
      const ping = cluster.delivered(({ from }) => from === 's2').at(-1);
      if (ping === undefined || ping.atMs < secondMs) return undefined;
      return {
        sentence: `${pair.decider} hears the new life of s2 (#${ping.event})`,
        at: ping,
        advice: `A server may restart any number of times. If you order its lives by their starts, compare numbers: as text, '${secondMs}' comes before '${firstMs}'.`,
      };
    },
  });
}

const laterLife = (id: string, pair: Pair): LabTest =>
  example({
    id,
    title: 'the life of a server that started last counts, whichever is heard first',
    reading: pair.reading,
    guide:
      'Let each ping say when its server started. Ignore a ping with an earlier start than you have heard from that server, and take a later start for a restart.',
    run: async (subject) => {
      await hearTheFirstLifeLast(pair, subject);
      await restartTwice(pair, subject);
    },
  });

export const orderOfLives = { B: laterLife('B62', pairOfB), C: laterLife('C55', pairOfC) };
