import { spreadRounds } from '../../given.ts';
import { periods, type Group } from '../group.ts';
import { sentSince, tell } from '../puppets.ts';
import { untilLeft } from './departure.ts';

/** Makes m1 leave as soon as it can, and checks that it sends nothing afterwards. */
export async function leaveInSilence(cluster: Group, when: string): Promise<void> {
  const leave = cluster.request('m1', { kind: 'leave' });
  // The acks of these pings use up the news of the departure.
  for (let ping = 0; ping <= spreadRounds(cluster.nodes.length); ping++) await tell(cluster, []);
  await untilLeft(cluster, leave);
  await cluster.runFor(periods(2));
  const [answer] = cluster.responses(({ id }) => id === leave.id);
  const left = cluster.need(answer, 'm1 has not answered the request to leave');
  const late = sentSince(cluster, left).find(({ atMs }) => atMs > left.atMs);
  cluster.expect(
    late === undefined,
    `m1 was asked to leave ${when}. It answered that it has left (#${left.event}), and later still sent ${late?.to} its ${late?.message.kind}`,
    late,
  );
}
