// A scene of D17: a member refutes, takes a new name without a crash, and has to refute under that name.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { beliefs, periods } from '../group.ts';
import { amongPuppets, deliver, inWords, news, sentSince, tell } from '../puppets.ts';
import { untilLeft } from './departure.ts';

/** A crash erases the incarnation by itself. The other two ways to a new name do not. */
export async function refuteInTheNextLife(
  subject: Subject<Swim>,
  way: 'confirmation' | 'return',
): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const refuted = await tell(cluster, [news('m1', 'suspect')]);
  if (way === 'confirmation') await tell(cluster, [news('m1', 'confirmed')]);
  else {
    await untilLeft(cluster);
    cluster.request('m1', { kind: 'join' });
  }
  await cluster.runFor(periods(1));
  const hello = sentSince(cluster, refuted, 'hello').at(-1);
  const updates = [news('m2', 'alive'), news('m3', 'alive')];
  if (hello !== undefined) await deliver(cluster, { kind: 'welcome', from: hello.to, updates });

  const before = beliefs(cluster).of('m1', 'm1');
  const first = news('m1#2', 'alive');
  const story = `m1 refuted a suspicion (#${refuted.event}), and then ${way === 'return' ? 'left and joined again' : 'heard that it is confirmed'}`;
  const advice =
    'Each life counts its incarnations anew. Set your own incarnation back whenever you take a new name, and not only in the update that tells of it. Otherwise a suspicion of the new life looks like old news.';
  const said = cluster.outputs('believes').findLast(({ data }) => data.member === first.member);
  cluster.expect(
    before?.member === first.member && before.incarnation === first.incarnation,
    `${story}. By its outputs it now believes ${inWords(before)} instead of ${inWords(first)}`,
    said,
    before?.member === first.member
      ? advice
      : 'First make D3 and D10 pass. Take the next name, and output that this life is alive.',
  );
  const suspicion = news(first.member, 'suspect');
  const heard = await tell(cluster, [suspicion]);
  const after = beliefs(cluster).of('m1', 'm1');
  cluster.expect(
    after !== undefined && after.incarnation > suspicion.incarnation,
    `${story}. It output ${inWords(first)} (#${said?.event}), heard ${inWords(suspicion)}, and did not refute that`,
    heard,
    advice,
  );
}
