// A scene of D20: a new name spreads. Either its member passes it on, or those that read it in a `from` do.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import type { Message } from '../../given.ts';
import { periods, type Group, type GroupAct } from '../group.ts';
import { amongPuppets, carries, deliver, news, sentSince, tell } from '../puppets.ts';
import { untilLeft } from './departure.ts';

const SIZE = 4;

/** Each way to a new name: its words in a report, and its steps. */
const WAYS: readonly (readonly [string, (cluster: Group) => Promise<unknown>])[] = [
  [
    'restarted',
    async (cluster) => {
      cluster.crash('m1');
      await cluster.runFor(100);
      cluster.restart('m1');
    },
  ],
  [
    'joined again',
    async (cluster) => {
      await untilLeft(cluster);
      cluster.request('m1', { kind: 'join' });
    },
  ],
  ['heard that it is confirmed', (cluster) => tell(cluster, [news('m1', 'confirmed')])],
];

export async function spreadANewName(subject: Subject<Swim>): Promise<void> {
  const arrival = news('m1#2', 'alive');
  for (const [how, takeTheName] of WAYS) {
    const cluster = await amongPuppets(subject, SIZE);
    await takeTheName(cluster);
    await cluster.runFor(periods(1));
    // A member may ask for the group under each new name, and say little until it is welcomed.
    const [hello] = sentSince(cluster, { event: 0 }, 'hello');
    if (hello !== undefined) await welcome(cluster, hello.to);
    await tell(cluster, []);
    await cluster.runFor(periods(2));
    const sent = cluster.sent(({ message }) => message.from === arrival.member);
    // Other tests judge whether m1 takes a new name.
    if (sent.length === 0 || sent.some((act) => carries(act, arrival))) continue;
    let isPassedOn = false;
    for (const kind of new Set(sent.map(({ message }) => message.kind)))
      isPassedOn ||= await passesOnASender(subject, kind);
    cluster.expect(
      isPassedOn,
      `m1 ${how}, and no update in its ${sent.length} messages since says that m1#2 is alive. In another run, it did not pass on a new life that it knew only from a \`from\`. So each member learns a new name only from the new member itself`,
      sent[0],
      'Put each new name of yours into your news, as an update that says alive. Or pass on a life that you learn from a `from`. Without either, a group of n members needs about n periods to learn the name, instead of log n.',
    );
  }
}

function welcome(cluster: Group, from: string): Promise<GroupAct> {
  const updates = ['m2', 'm3', 'm4'].map((node) => news(node, 'alive'));
  return deliver(cluster, { kind: 'welcome', from, updates });
}

/** Whether m1 passes on a new life that sends it a message of this kind without updates. */
async function passesOnASender(subject: Subject<Swim>, kind: Message['kind']): Promise<boolean> {
  const said = { from: 'm3#2', updates: [] };
  const messages: readonly Message[] = [
    { kind: 'ping', ...said, number: 70 },
    { kind: 'ack', ...said, number: 70, member: said.from },
    { kind: 'hello', ...said },
  ];
  const message = messages.find((one) => one.kind === kind);
  if (message === undefined) return false;
  const cluster = await amongPuppets(subject, SIZE);
  await deliver(cluster, message);
  const [ack] = sentSince(cluster, await tell(cluster, [], 'm4'), 'ack');
  return carries(ack, news(said.from, 'alive'));
}
