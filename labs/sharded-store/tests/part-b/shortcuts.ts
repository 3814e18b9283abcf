// Scenes in which a client or a server seems to know the result of a command without the log.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { type Command, LOG } from '../../given.ts';
import { KEY, NEIGHBOUR, storeWithShard } from '../one-shard.ts';
import { answerTo, append, done, expectValue, get, put } from '../store.ts';
import { told } from '../told.ts';

const reading = { work: 'herlihy-wing-1990', section: '2.2' };

/** Most clients try both servers of a group within this time. */
const RETRIES_MS = 300;

const needlessCommands = labTest<ShardedStore>({
  id: 'B18',
  title: 'a command goes through the log even if it seems to change or find nothing',
  reading,
  guide:
    'Neither a client nor a server knows what others have written since. Send every command, append it, and take its result from onEntry.',
  run: async (subject) => {
    for (const [command, due, what] of [
      [get(NEIGHBOUR), 'new', `get ${NEIGHBOUR}, a key that s1 did not know`],
      [append(KEY, ''), 'new', 'an append of the empty text'],
      [put(KEY, '1'), '1', 'a put of 1, the value that c1 and s1 had seen last'],
    ] as const) {
      const cluster = await storeWithShard(subject, ['g1'], 2);
      cluster.partition(['s1', 'c1'], ['s2', 'c2', 'm1', 'm2', LOG]);
      await done(cluster, put(command.key, 'new'), { client: 'c2' });
      const asked = cluster.request('c1', command);
      await cluster.runFor(RETRIES_MS);
      const story = `c2 wrote new to ${command.key} while c1 and s1 were cut off from all others. Then c1 was asked for ${what}`;
      cluster.expect(!asked.answered, `${story}. c1 answered before the network healed`, asked);
      cluster.heal();
      await answerTo(cluster, asked, ': the network has healed');
      await expectValue(cluster, command.key, due, story, 'c2');
    }
  },
});

/** Holds back the result of c1's `first` command on some links. Meanwhile c2 writes, and then `reader` is asked for a get. */
async function expectOwnResult(
  subject: Subject<ShardedStore>,
  { first, reader, links }: { first: Command; reader: string; links: [string, string][] },
): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1'], 3);
  cluster.partition(['c1', 'c3'], ['s2']);
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links });
  cluster.request('c1', first);
  await cluster.runFor(RETRIES_MS);
  await done(cluster, put(KEY, 'new'), { client: 'c2' });
  const asked = cluster.request(reader, get(KEY));
  await cluster.runFor(RETRIES_MS);
  cluster.heal();
  const result = await answerTo(cluster, asked, ': the network has healed');
  cluster.expect(
    // The first command is still open during the put, so it may take effect after it.
    result.startsWith('new'),
    `while c1 waited for the result of ${told(first)}, c2 wrote new to ${KEY}. Only then was ${reader} asked for get ${KEY}, and it answers '${result}'`,
    asked,
  );
}

const sharedResults = labTest<ShardedStore>({
  id: 'B19',
  title: 'a get does not take the result of a command that was under way before it',
  reading,
  guide:
    'A result may be old when it arrives. Answer a get only from an entry that was appended after the get was asked, also if an open command has the same key.',
  run: async (subject) => {
    for (const first of [get(KEY), append(KEY, '2')])
      await expectOwnResult(subject, { first, reader: 'c1', links: [['s1', 'c1']] });
    await expectOwnResult(subject, { first: get(KEY), reader: 'c3', links: [[LOG, 's1']] });
  },
});

export const shortcuts: readonly LabTest[] = [needlessCommands, sharedResults];
