// Part D: a phone asks to retire while the destination of its token is away, or just after a further count.

import type { Operation, Subject } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { CHAIN, expectRetired, invariants, runToMessage } from '../handoff-rules.ts';
import { ask, reboot, replicas, type Replicas, settle } from '../replicas.ts';
import { wrongCount } from '../rules.ts';
import { count } from '../specifications.ts';

/** Switches p1 off, and expects its count at all other nodes. */
export async function expectCountToStay(
  cluster: Replicas,
  retirement: Operation<Crdts>,
  advice?: string,
): Promise<void> {
  if (cluster.isUp('p1')) cluster.crash('p1');
  await settle(cluster, () => {
    const objection = wrongCount(cluster);
    return (
      objection && {
        sentence: `${objection.sentence}. p1 was switched off when it answered retire`,
        at: retirement,
        advice,
      }
    );
  });
}

/** Heals the network, and expects the answer of p1 and its count. `ifEarly` is the advice if p1 has answered before. */
export async function expectSafeAfterOutage(
  cluster: Replicas,
  retirement: Operation<Crdts>,
  ifEarly: string,
): Promise<void> {
  const isEarly = retirement.answered;
  if (isEarly && cluster.isUp('p1')) cluster.crash('p1');
  cluster.heal();
  await expectRetired(cluster, [retirement]);
  await expectCountToStay(cluster, retirement, isEarly ? ifEarly : undefined);
}

/** A phone may leave its token to the cache of the other gateway, if that cache survives a crash. */
export async function expectSafeWithOtherGateway(subject: Subject<Crdts>): Promise<void> {
  for (const [away, other] of [
    ['g1', 'g2'],
    ['g2', 'g1'],
  ] as const) {
    for (const moment of [2, 4]) {
      const cluster = replicas(subject, { ...CHAIN, gateway: 2 }, invariants);
      await ask(cluster, 'p1', count(1));
      await runToMessage(cluster, 'p1', moment);
      cluster.partition([away], ['p1', other, 'h1']);
      const retirement = cluster.request('p1', { kind: 'retire' });
      await runToMessage(cluster, 'p1', 10, () => retirement.answered);
      if (retirement.answered) cluster.crash('p1');
      await reboot(cluster, other);
      await expectSafeAfterOutage(
        cluster,
        retirement,
        `p1 answered while ${away} was away, and then ${other} restarted. Answer retire when the phone holds no count and no token. Only a state of its destination ends a token. A cached copy is safe only on a disk.`,
      );
    }
  }
}

/** The phone counts again during its first handoff, or after it, and at once asks to retire. */
export async function expectLaterCountToStay(subject: Subject<Crdts>): Promise<void> {
  for (const isOver of [false, true]) {
    const cluster = replicas(subject, CHAIN, invariants);
    await ask(cluster, 'p1', count(1));
    await (isOver ? settle(cluster, wrongCount) : runToMessage(cluster, 'p1', 2));
    await ask(cluster, 'p1', count(10));
    const retirement = cluster.request('p1', { kind: 'retire' });
    await expectRetired(cluster, [retirement]);
    await expectCountToStay(
      cluster,
      retirement,
      'The end of an earlier handoff says nothing about a later count. Answer retire only when the phone holds no count and no token, and check both each time.',
    );
  }
}
