import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { periods } from '../group.ts';
import { amongPuppets, carries, deliver, losePings, news, sentSince, tell } from '../puppets.ts';
import { knowsHello, takesANewName } from './part-d-built.ts';

export const falseWitness = labTest<Swim>({
  id: 'E11',
  title: 'a member names itself as a witness only after a failed probe of its own',
  reading: { work: 'dadgar-2018', section: 'IV-B, Local Health Aware Suspicion' },
  guide:
    'Keep the `by` of a suspicion that you hear, and repeat it wherever you tell of that suspicion: in your news, to the suspect, and in a welcome. Put your own name there only if your own probe failed. Otherwise hearsay shortens the wait of the others.',
  run: async (subject) => {
    const cluster = await amongPuppets(subject, 6, 'lifeguard');
    const suspicion = news('m3', 'suspect');
    const heard = await tell(cluster, [suspicion]);
    await tell(cluster, [news('m3', 'suspect', 0, 'm4')], 'm4');
    await tell(cluster, [], 'm3');
    await deliver(cluster, { kind: 'ping-req', from: 'm5', number: 70, target: 'm3', updates: [] });
    if (await knowsHello(subject)) {
      await deliver(cluster, { kind: 'hello', from: 'm6#2', updates: [] });
    }
    // m3 has a turn in the rest of this round or in the next.
    await cluster.runFor(periods(10));
    const sent = sentSince(cluster, heard);
    cluster.expect(
      sent.some((act) => carries(act, suspicion)),
      'm1 heard that m3 is suspected, and passed that on in no message',
      heard,
      'A LifeguardMember spreads a suspicion as a Member does (part C).',
    );
    const claim = sent.find(({ message }) =>
      message.updates.some(
        ({ member, state, by }) => member === 'm3' && state === 'suspect' && by === 'm1',
      ),
    );
    cluster.expect(
      claim === undefined,
      `m1 only heard that m2 and m4 suspect m3 (#${heard.event}), and m3 acks every ping. But the ${claim?.message.kind} of m1 to ${claim?.to} says that m3 is suspected by m1`,
      claim,
    );
    await witnessUnderANewName(subject);
    if (await knowsHello(subject)) await suspectALaterLife(subject);
  },
});

async function witnessUnderANewName(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3, 'lifeguard');
  if (!(await takesANewName(cluster))) return;
  losePings(cluster);
  await cluster.runFor(periods(5));
  const [claim] = cluster.sent(({ message }) => message.updates.some(({ by }) => by === 'm1'));
  cluster.expect(
    claim === undefined,
    'm1 had become m1#2, and then its probe failed. Its suspicion has "m1" as `by`',
    claim,
    'A witness is a member, and this.id names only your first life. Put your present name into `by`.',
  );
}

/** m1 hears the suspicion of a later life, or comes to it by a probe of its own. */
async function suspectALaterLife(subject: Subject<Swim>): Promise<void> {
  for (const by of ['m2', 'm1']) {
    const cluster = await amongPuppets(subject, 5, 'lifeguard');
    const suspicion = news('m3#2', 'suspect', 0, by);
    const met = await tell(cluster, [news('m3#2', 'alive')], 'm3#2');
    if (by === 'm1') cluster.crash('m3');
    else await tell(cluster, [suspicion]);
    // m3 has a turn in the rest of this round or in the next.
    await cluster.runFor(periods(10));
    const carriers = sentSince(cluster, met).filter((act) => carries(act, suspicion));
    // Other tests judge whether a suspicion is spread at all.
    if (carriers.length === 0) continue;
    cluster.expect(
      carriers.some(({ message }) =>
        message.updates.some((one) => one.member === suspicion.member && one.by === by),
      ),
      `a probe of m3#2 by ${by} failed. m1 spreads that suspicion, but never with "${by}" as \`by\``,
      carriers[0],
      'Each suspicion names its witness, also that of a later life: otherwise nobody can count the witnesses. If you keep them by node, look them up with nodeOf(member).',
    );
  }
}
