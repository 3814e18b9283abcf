// Parts B and C: s1 performs a command whose answer is lost, and the client can repeat it only at s2.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { type Command, PING_EVERY_MS } from '../../given.ts';
import { answerTo, done, expectValue, get, put } from '../clients.ts';
import { both, join, type Pair } from '../pair.ts';
import { type Asked, cutOff, type Service } from '../service.ts';

/** c1 sends a command, hears no answer, and is cut off. */
async function loseAnswer(cluster: Service, command: Command): Promise<Asked> {
  await done(cluster, 'c1', put('y', 'other'));
  await done(cluster, 'c2', put('x', 'old'));
  for (const server of ['s1', 's2']) cluster.cutOneWay(server, 'c1');
  const asked = cluster.request('c1', command);
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.heal();
  cutOff(cluster, 'c1');
  return asked;
}

async function repeatAtS2(pair: Pair, cluster: Service, asked: Asked): Promise<string> {
  await join(pair, cluster, 's1', 's2');
  cluster.crash('s1');
  cluster.heal();
  return answerTo(cluster, asked, ': its first answer was lost, and s2 has taken over');
}

/** s2 learns of a read when it happens, or from a copy of the state. */
export async function repeatARead(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  for (const isAlone of [false, true]) {
    const cluster = await (isAlone ? pair.begin(subject, 2) : both(pair, subject, 2));
    const read = await loseAnswer(cluster, get('x'));
    const result = await repeatAtS2(pair, cluster, read);
    cluster.expect(
      result === 'old',
      `c1 reads '${result}' from x, which holds 'old'. The first answer to this read was lost, and c1 repeated it after s2 had taken over`,
      read,
      'Check that s2 has the value. If s2 remembers the number of a read, it also needs the result of that read, or has to read again for a retry.',
    );
  }
}

/** s2 learns of a put from a copy of the state. c2 has replaced its value by then. */
async function repeatAPut(
  pair: Pair,
  subject: Subject<PrimaryBackup>,
  value: string,
  advice: string,
): Promise<void> {
  const cluster = await pair.begin(subject, 2);
  const write = await loseAnswer(cluster, put('x', value));
  // A write that s1 has not performed yet may still take effect later.
  if ((await done(cluster, 'c2', get('x'))) !== value) return;
  await done(cluster, 'c2', put('x', 'new'));
  await repeatAtS2(pair, cluster, write);
  const shown = value === '' ? 'empty text' : `'${value}'`;
  await expectValue(
    cluster,
    'c2',
    'x',
    'new',
    `c2 wrote it after it had read the ${shown} of c1. Then s2 took over, and c1 repeated its write there`,
    () => advice,
  );
}

/** An ordinary put comes first, so that only code which passes it hears about the empty text. */
export async function repeatPuts(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  await repeatAPut(
    pair,
    subject,
    'first',
    'A put must not take effect twice either: another write may lie between. The client repeats a put with the same number, also at another server, and the copy has the last answer to each client, whatever its command was.',
  );
  await repeatAPut(
    pair,
    subject,
    '',
    "A copy has every value and the last answer to each client, also an answer whose result is empty: '' is falsy.",
  );
}
