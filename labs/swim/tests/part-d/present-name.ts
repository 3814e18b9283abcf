import { labTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { beliefs } from '../group.ts';
import {
  amongPuppets,
  carries,
  deliver,
  expectBelief,
  inWords,
  losePings,
  news,
  nextSent,
  sentSince,
  tell,
} from '../puppets.ts';
import { returnEarly } from './early-return.ts';
import { spreadInALaterLife } from './later-counts.ts';
import { refuteInTheNextLife } from './later-refutations.ts';
import {
  askUnderANewName,
  forwardUnderANewName,
  spreadUnderANewName,
  suspectUnderANewName,
} from './new-name.ts';

const NAME = 'm1#2';

export const presentName = labTest<Swim>({
  id: 'D17',
  title: 'a later life uses its present name, knows it in an update, and finishes what is open',
  reading: { work: 'das-2002', section: '§3.2, Dissemination Component and Dynamic Membership' },
  guide:
    "First make D8 pass. this.id names only your first life. Put your present name, identity(this.id, generation), into `from` of every message, also of an ack that you forward. List yourself under it in a 'welcome'.",
  run: async (subject) => {
    const cluster = await amongPuppets(subject, 3);
    cluster.crash('m1');
    await cluster.runFor(100);
    const restart = { event: cluster.eventCount + 1 };
    cluster.restart('m1');
    const { to } = await nextSent(cluster, 'hello');
    const updates = [news('m2', 'alive'), news('m3', 'alive')];
    await deliver(cluster, { kind: 'welcome', from: to, updates });
    await deliver(cluster, { kind: 'ping-req', from: 'm2', number: 70, target: 'm3', updates: [] });
    const hello = await deliver(cluster, { kind: 'hello', from: 'm3#2', updates: [] });
    losePings(cluster);
    await nextSent(cluster, 'ping-req');
    const wrong = sentSince(cluster, restart).find(({ message }) => message.from !== NAME);
    cluster.expect(
      wrong === undefined,
      `m1 restarted, so it is ${NAME}. Its ${wrong?.message.kind} to ${wrong?.to} has "${wrong?.message.from}" as \`from\``,
      wrong,
    );
    const [answer] = sentSince(cluster, hello, 'welcome');
    const itself = news(NAME, 'alive');
    cluster.expect(
      carries(answer, itself),
      `m1 restarted, so it is ${NAME}. It got a 'hello', and sent no 'welcome' that lists ${inWords(itself)}`,
      answer ?? hello,
    );
    const heard = await tell(cluster, [news(NAME, 'suspect')]);
    // A member may raise its incarnation by more than one.
    const { incarnation } = beliefs(cluster).of('m1', 'm1') ?? itself;
    const raised = Math.max(1, incarnation - itself.incarnation);
    expectBelief(
      cluster,
      news(NAME, 'alive', raised),
      `m1 restarted, and heard that ${NAME} is suspected`,
      heard,
      'Each life refutes its suspicions as in part C. Compare the `member` of an update with your present name: this.id names only your first life.',
    );
    await spreadInALaterLife(subject);
    await suspectUnderANewName(subject);
    await askUnderANewName(subject);
    await spreadUnderANewName(subject);
    await forwardUnderANewName(subject);
    await returnEarly(subject);
    await refuteInTheNextLife(subject, 'confirmation');
    await refuteInTheNextLife(subject, 'return');
  },
});
