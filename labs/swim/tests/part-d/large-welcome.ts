// A scene of D12: a welcome in a large group.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { nodeOf } from '../../given.ts';
import { names } from '../group.ts';
import { amongPuppets, deliver, sentSince } from '../puppets.ts';

const SIZE = 300;

export async function welcomeToALargeGroup(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  const hello = await deliver(cluster, { kind: 'hello', from: 'm2#2', updates: [] });
  const answers = sentSince(cluster, hello, 'welcome');
  const listed = new Set(
    answers.flatMap(({ message }) => message.updates.map(({ member }) => nodeOf(member))),
  );
  // Other scenes judge whether a welcome lists its sender and its receiver.
  const missing = names(SIZE).filter((node, index) => index > 1 && !listed.has(node));
  cluster.expect(
    missing.length === 0,
    `m1 knows of ${SIZE} members and got a 'hello'. Its 'welcome' lacks ${missing.length} of them, such as ${missing[0]}`,
    answers[0] ?? hello,
    "A 'welcome' lists every member that you know of, without an upper limit. The newcomer probes only the members that it has heard of.",
  );
}
