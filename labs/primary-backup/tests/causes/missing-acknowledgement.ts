// Explains A5: which event the view service has taken for an acknowledgement.

import { explainedTest, type LabTest, type Subject, type Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS, VIEW_SERVICE } from '../../given.ts';
import { NEXT_VIEW_WITHIN_MS, reachView, service, type Service } from '../service.ts';
import { viewRules } from '../view-rules.ts';
import { explainedA } from './explained-examples.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf } from './line-up.ts';
import { type Probe, withProbes } from './probes.ts';
import { Traffic } from './traffic.ts';

const BY_THE_BACKUP =
  'The view service seems to take a ping of the backup for the acknowledgement. Compare the sender of the ping with the primary of the view, and not only its number with that of the view.';
const BY_AN_IDLE_SERVER =
  'The view service seems to take a ping of any server for the acknowledgement. Compare the sender of the ping with the primary of the view, and not only its number with that of the view.';
const NO_WAITING =
  'The view service does not wait, or takes a ping that names an earlier view for the acknowledgement. Only a ping with exactly the number of the present view is one. The first view needs it, too, before it gets a backup.';
const AFTER_A_PROMOTION =
  'A promotion needs an acknowledgement, too. Forget the last one whenever a view begins, and take the next one only from the new primary.';

/** From now on, no server hears the view service, which does not hear `silent`. */
function deafen(cluster: Service, silent?: NodeId): void {
  cluster.heal();
  for (const server of cluster.nodesOf('server')) cluster.cutOneWay(VIEW_SERVICE, server);
  if (silent !== undefined) cluster.cutOneWay(silent, VIEW_SERVICE);
}

async function acknowledgeTheFirstView(subject: Subject<PrimaryBackup>): Promise<Service> {
  const cluster = service(subject, { invariants: viewRules });
  cluster.cutOneWay('s2', VIEW_SERVICE);
  await reachView(cluster, 's1', null, 'it is the only server that pings');
  await cluster.runFor(4 * PING_EVERY_MS);
  return cluster;
}

const noWaiting: Probe = {
  sentence: 'Another scene fails too, in which no server hears of the first view',
  advice: NO_WAITING,
  run: async (subject) => {
    const cluster = service(subject, { invariants: viewRules });
    deafen(cluster);
    await cluster.runFor(NEXT_VIEW_WITHIN_MS);
  },
};

const keptAcknowledgement: Probe = {
  sentence: 'Another scene fails too, in which the view has no backup and nobody is silent',
  advice:
    'The acknowledgement of an earlier view still counts. Forget it whenever a view begins, also if the primary stays. Then take only a ping with exactly the number of the present view.',
  run: async (subject) => {
    const cluster = await acknowledgeTheFirstView(subject);
    cluster.heal();
    await reachView(cluster, 's1', 's2', 's2 pings as well now');
    await cluster.runFor(4 * PING_EVERY_MS);
    deafen(cluster, 's2');
    await reachView(cluster, 's1', null, `${VIEW_SERVICE} hears nothing from s2`);
    deafen(cluster);
    await cluster.runFor(4 * PING_EVERY_MS);
  },
};

const silenceOf = (silent: NodeId, part: string): Probe => ({
  sentence: `Another scene fails too, in which the ${part} is silent and neither server knows the view`,
  advice: `The code that replaces a silent ${part} has to wait for the acknowledgement, too. If it does check that, look at the code that gives a primary a backup: it has to forget the last acknowledgement.`,
  run: async (subject) => {
    const cluster = await acknowledgeTheFirstView(subject);
    deafen(cluster);
    await reachView(cluster, 's1', 's2', 's2 pings as well now');
    deafen(cluster, silent);
    await cluster.runFor(NEXT_VIEW_WITHIN_MS);
  },
});

function wrongReason(cluster: Service, violation: Violation): Finding | undefined {
  if (violation.kind !== 'invariant' || !violation.rule.includes('acknowledged')) return undefined;
  const [next, view, earlier] = lineUpsOf(cluster).toReversed();
  const [primary, backup] = view?.servers ?? [];
  if (!next || !view || primary === undefined) return undefined;
  const informedPing = (server: NodeId): { readonly event: number } | undefined =>
    new Traffic(cluster, next.act.atMs)
      .arrivals(server, VIEW_SERVICE, view.act.event)
      .find(({ sentBy }) => cluster.happenedBefore(view.act.event, sentBy));
  if (earlier === undefined) {
    const sentence = `${primary} has never heard of any view`;
    const [, idle] = next.servers;
    const ping = idle === undefined ? undefined : informedPing(idle);
    if (ping === undefined) return { sentence, advice: NO_WAITING };
    return {
      sentence: `${sentence}. Only ${idle} has pinged with knowledge of one (#${ping.event})`,
      advice: BY_AN_IDLE_SERVER,
    };
  }
  if (earlier.servers[0] !== primary)
    return { sentence: `${primary} was promoted in that view`, advice: AFTER_A_PROMOTION };
  const ping = backup === undefined ? undefined : informedPing(backup);
  return (
    ping && {
      sentence: `Only the backup ${backup} has pinged with knowledge of it (#${ping.event})`,
      advice: BY_THE_BACKUP,
    }
  );
}

const probes = [keptAcknowledgement, silenceOf('s1', 'primary'), silenceOf('s2', 'backup')];

function withReasons(test: LabTest): LabTest {
  const probed = withProbes(explainedTest(test, wrongReason), [BY_AN_IDLE_SERVER], [noWaiting]);
  return withProbes(probed, [BY_THE_BACKUP, AFTER_A_PROMOTION], probes);
}

export const partAWithReasons: readonly LabTest[] = explainedA.map((test) =>
  test.id === 'A5' ? withReasons(test) : test,
);
