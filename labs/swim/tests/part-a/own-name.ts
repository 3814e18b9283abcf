import { labTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { amongPuppets, deliver, losePings, nextSent, sentSince, tell } from '../puppets.ts';

export const ownName = labTest<Swim>({
  id: 'A15',
  title: 'each message names its sender, also a ping for another member and a forwarded ack',
  reading: { work: 'das-2002', section: '§3.1, SWIM Failure Detector' },
  guide:
    'First make A3 pass. Put your own name into `from` of every message: of your pings, your ping-reqs and your acks.',
  run: async (subject) => {
    const cluster = await amongPuppets(subject, 4);
    await tell(cluster, []);
    await deliver(cluster, { kind: 'ping-req', from: 'm2', number: 70, target: 'm3', updates: [] });
    await cluster.runFor(100);
    losePings(cluster);
    await nextSent(cluster, 'ping-req');
    const wrong = sentSince(cluster, { event: 0 }).find(({ message }) => message.from !== 'm1');
    cluster.expect(
      wrong === undefined,
      `m1 sent its ${wrong?.message.kind} to ${wrong?.to} with ${JSON.stringify(wrong?.message.from)} as \`from\``,
      wrong,
      'Put your own name into `from` of every message, also if you send it for another member. The target that has answered belongs into `member`. A copy of a message that you got still has its old `from`, and the first argument of onMessage names the other member, too.',
    );
  },
});
