// A scene of D11: the handoff of one phone is stuck, and the name of the other phone begins alike.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { invariants, runToMessage } from '../handoff-rules.ts';
import { ask, cut, shownBy } from '../replicas.ts';
import { count } from '../specifications.ts';
import { expectExactSum } from './exact-sum.ts';

const WHOLE_NAMES =
  "The same scene has passed with p1 and p2. Compare the whole name of the source of a slot or token: 'p10' begins with 'p1'.";

/** The links of `stuck` fail after so many messages: with two, its token is on the way. */
async function passAStuckPhone(
  subject: Subject<Crdts>,
  [stuck, free]: readonly [NodeId, NodeId],
  messages: number,
  advice?: string,
): Promise<void> {
  const nodes = { h1: 'hub', g1: 'gateway', [stuck]: 'phone', [free]: 'phone' };
  const cluster = subject.cluster({ nodes, network: { delayMs: 5 }, invariants });
  await ask(cluster, stuck, count(1));
  await runToMessage(cluster, stuck, messages);
  cut(cluster, [stuck, 'g1']);
  await ask(cluster, free, count(10));
  await cluster.runFor(SETTLE_MS);
  const shown = shownBy(cluster, 'h1');
  const story = `${stuck} counted 1, and was cut off in its handoff. Then ${free} counted 10`;
  cluster.expect(
    Number(shown?.data?.value) >= 10,
    `h1 shows ${shown?.data?.value} instead of at least 10: ${story}`,
    cluster.delivered(({ from }) => from === free).at(-1),
    advice,
  );
  cluster.heal();
  await expectExactSum(cluster, story, advice);
}

export async function expectPhonesApart(subject: Subject<Crdts>): Promise<void> {
  for (const messages of [1, 2]) {
    await passAStuckPhone(subject, ['p1', 'p2'], messages);
    await passAStuckPhone(subject, ['p10', 'p1'], messages, WHOLE_NAMES);
    await passAStuckPhone(subject, ['p1', 'p10'], messages, WHOLE_NAMES);
  }
}
