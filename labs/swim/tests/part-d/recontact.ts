import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { RECONTACT_PERIODS } from '../../given.ts';
import { names, periods } from '../group.ts';
import { amongPuppets, news, sentSince, tell } from '../puppets.ts';
import { howOften } from '../how-often.ts';
import { askProxiesAfterAContact } from './answered-contact.ts';
import { longAmongPuppets } from './long-run.ts';

const FAILED = ['m3', 'm4'];

/** One of two failed members is drawn in one period of ten. Less than one of a million correct runs misses one for so long. */
const LONG = 150;

export const recontact = labTest<Swim>({
  id: 'D11',
  title: 'of several failed members, each is contacted sooner or later',
  reading: { work: 'serf-gossip', section: 'SWIM Modifications' },
  guide:
    'In one period of RECONTACT_PERIODS, ping one of all the failed members, and draw it anew each time. If you always take the same, and that one is down for good, a partition never heals.',
  run: async (subject) => {
    const cluster = await amongPuppets(subject, 4);
    for (const node of FAILED) cluster.crash(node);
    const heard = await tell(
      cluster,
      FAILED.map((node) => news(node, 'confirmed')),
    );
    // A probe that began before the news is over by then.
    await cluster.runFor(periods(1));
    const from = { event: cluster.eventCount + 1 };
    await cluster.runFor(periods(LONG));
    const contacts = sentSince(cluster, from).filter(({ to }) => FAILED.includes(to));
    const missed = FAILED.find((node) => contacts.every(({ to }) => to !== node));
    cluster.expect(
      missed === undefined,
      `m1 heard that m3 and m4 failed (#${heard.event}). In ${LONG} periods it contacted a failed member ${howOften(contacts.length)}, and never ${missed}`,
      contacts.at(-1) ?? heard,
    );
    await keepTheRate(subject);
    await contactOftenEnough(subject);
    await askProxiesAfterAContact(subject);
  },
});

/** 30 contacts are expected, with a standard deviation of 4.9. The bound is six of these away. */
const MOST_CONTACTS = 60;

async function keepTheRate(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 8);
  const failed = names(8).slice(2);
  for (const node of failed) cluster.crash(node);
  const heard = await tell(
    cluster,
    failed.map((node) => news(node, 'confirmed')),
  );
  await cluster.runFor(periods(LONG));
  const contacts = sentSince(cluster, heard).filter(({ to }) => failed.includes(to));
  cluster.expect(
    contacts.length <= MOST_CONTACTS,
    `m1 heard that ${failed.length} members failed (#${heard.event}), and contacted them ${howOften(contacts.length)} in ${LONG} periods: once in ${RECONTACT_PERIODS} periods is ${LONG / RECONTACT_PERIODS} times`,
    contacts[MOST_CONTACTS],
    'Draw the chance once in each period, and ping one of the failed. With a chance or a ping for each of them, your load grows with every failure.',
  );
}

const VERY_LONG = 1000;
/** 200 contacts are expected, with a standard deviation of 12.6. The bound is five of these away. */
const LEAST_CONTACTS = 137;

async function contactOftenEnough(subject: Subject<Swim>): Promise<void> {
  const cluster = await longAmongPuppets(subject, 5);
  cluster.crash('m3');
  const ends = [news('m3', 'confirmed'), news('m4', 'left'), news('m5', 'left')];
  const heard = await tell(cluster, ends);
  await cluster.runFor(periods(VERY_LONG));
  const contacts = sentSince(cluster, heard).filter(({ to }) => to === 'm3');
  cluster.expect(
    contacts.length >= LEAST_CONTACTS,
    `m1 heard that m3 failed and that two others left (#${heard.event}). It contacted m3 only ${howOften(contacts.length)} in ${VERY_LONG} periods: once in ${RECONTACT_PERIODS} periods is ${VERY_LONG / RECONTACT_PERIODS} times`,
    contacts.at(-1) ?? heard,
    'In each period, draw with a chance of 1 / RECONTACT_PERIODS, however long ago the failure was. Then choose among the failed members alone, without those that left. With fewer contacts, a partition heals later.',
  );
}
