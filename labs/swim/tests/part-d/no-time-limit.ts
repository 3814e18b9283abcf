import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { identity } from '../../given.ts';
import { beliefs, periods } from '../group.ts';
import { amongPuppets, carries, deliver, expectBelief, news, sentSince, tell } from '../puppets.ts';
import { longAmongPuppets } from './long-run.ts';
import { howOften } from '../how-often.ts';

export const noTimeLimit = labTest<Swim>({
  id: 'D15',
  title: 'however long it takes, a member remembers the departed and asks for the group',
  reading: { work: 'serf-gossip', section: 'SWIM Modifications' },
  guide:
    "Keep the record of a member that failed or left until a later life replaces it. Send 'hello' until a 'welcome' comes. Answer each suspicion and each confirmation of yourself. None of these has a limit.",
  run: async (subject) => {
    await rememberTheDeparted(subject);
    await keepAsking(subject);
    await keepComingBack(subject);
  },
});

const HOUR = 3600;
/** Less than one of a million runs has no contact to a failed member for so long. */
const LAST_PERIODS = 70;

const KEEP_THE_RECORD =
  'Keep the record of a member that failed or left until a later life replaces it. memberlist deletes it after a while. Here nothing else keeps a late update from bringing the member back, or joins the sides of a long partition.';

/** m1 is alone for an hour, so the run has few events. */
async function rememberTheDeparted(subject: Subject<Swim>): Promise<void> {
  const cluster = await longAmongPuppets(subject, 4);
  const ends = [news('m3', 'confirmed'), news('m4', 'left')];
  cluster.crash('m3');
  const heard = await tell(cluster, [...ends, news('m2', 'left')]);
  await cluster.runFor(periods(HOUR));
  const contact = sentSince(cluster, heard).findLast(({ to }) => to === 'm3');
  cluster.expect(
    contact !== undefined && contact.atMs > cluster.nowMs - periods(LAST_PERIODS),
    `m1 heard that m3 failed (#${heard.event}). An hour later it ${contact === undefined ? 'has never contacted m3' : `no longer contacts m3: the last time was at ${contact.atMs} ms`}`,
    contact ?? heard,
    contact === undefined
      ? 'In one period of RECONTACT_PERIODS ping a member that failed, also if you have nobody to probe.'
      : `Contact the failed for ever, and always at the same rate. ${KEEP_THE_RECORD}`,
  );
  cluster.expect(
    carries(contact, news('m3', 'confirmed')),
    `m1 heard that m3 failed (#${heard.event}). An hour later its ${contact?.message.kind} to m3 does not say so`,
    contact,
    'Every message to a confirmed member says that it is confirmed, however long ago that was. Otherwise the member keeps its name, and the sides of a long partition stay apart.',
  );
  const hello = await deliver(cluster, { kind: 'hello', from: 'm2#2', updates: [] });
  const [welcome] = sentSince(cluster, hello, 'welcome');
  for (const end of ends) {
    const story = `m1 heard that ${end.member} ${end.state === 'left' ? 'left' : 'failed'} (#${heard.event}). An hour later`;
    const late = await tell(cluster, [news(end.member, 'alive')], 'm2#2');
    expectBelief(cluster, end, `${story} it heard that it is alive`, late, KEEP_THE_RECORD);
    cluster.expect(
      carries(welcome, end),
      `${story} it got a 'hello', and no 'welcome' of m1 says so`,
      welcome ?? hello,
      "A 'welcome' lists every member that you know of, also those that failed or left long ago.",
    );
  }
}

async function keepAsking(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 2);
  cluster.crash('m1');
  await cluster.runFor(100);
  cluster.restart('m1');
  await cluster.runFor(periods(600));
  const hellos = sentSince(cluster, { event: 0 }, 'hello');
  const last = hellos.at(-1);
  cluster.expect(
    last !== undefined && last.atMs >= cluster.nowMs - periods(2),
    `m1 restarted and got no 'welcome' for ten minutes. It sent 'hello' ${howOften(hellos.length)}, and none in the last two periods`,
    last ?? cluster.acts.findLast(({ kind }) => kind === 'started'),
    "Send 'hello' in each period until a 'welcome' comes, and never give up. The others do not contact a life that they have not heard of.",
  );
}

const LIVES = 12;
const SUSPICIONS = 40;

/** A member behind a bad link is suspected and confirmed again and again. */
async function keepComingBack(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 2);
  for (let count = 0; count < SUSPICIONS; count++) {
    const { incarnation } = beliefs(cluster).of('m1', 'm1') ?? news('m1', 'alive');
    const heard = await tell(cluster, [{ ...news('m1', 'suspect'), incarnation }]);
    cluster.expect(
      (beliefs(cluster).of('m1', 'm1')?.incarnation ?? incarnation) > incarnation,
      `m1 heard that its incarnation ${incarnation} is suspected, and did not output a greater one`,
      heard,
      'Refute every suspicion of your present incarnation, however many came before it.',
    );
    await cluster.runFor(periods(1));
  }
  for (let life = 1; life < LIVES; life++) {
    const name = identity('m1', life);
    expectBelief(
      cluster,
      news(identity('m1', life + 1), 'alive'),
      `m1 heard that its life ${name} is confirmed`,
      await tell(cluster, [news(name, 'confirmed')]),
      'Take the next name each time that you hear of your own failure. Under the old name you stay out of the group for ever.',
    );
    await cluster.runFor(periods(1));
  }
}
