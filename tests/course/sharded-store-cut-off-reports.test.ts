import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

// In C11, one server of each group is cut off and keeps sending in vain. A report has to follow the other one.

const inServer = (was: string, now: string): Edit => ['shard-server.ts', was, now];
const inClient = (was: string, now: string): Edit => ['client.ts', was, now];

const IS_SECOND = 'Number(this.id.slice(1)) % 2 === 0';

test.each<[slip: string, edit: Edit, sentence: RegExp, advice: RegExp]>([
  [
    'a second server that keeps to one master',
    inServer('this.ticks % servers.length', `group === MASTERS && this.id === 's2' ? 0 : $&`),
    /only s2 reaches the log\. s2 sends to m1, which it does not reach/,
    /Ask the masters in turn/,
  ],
  [
    'a second server that asks for the first configuration only',
    inServer('if (this.awaited.size === 0', `$& && !(${IS_SECOND} && number > 0)`),
    /only s2 reaches the log\. s2 has sent nothing to a master since/,
    /keeps s2 from asking/,
  ],
  [
    'a master that does not answer the working server',
    inServer(
      "this.sendTo(MASTERS, { kind: 'which', number: number + 1 })",
      "this.sendTo(MASTERS, { kind: 'which', number: number + (this.ticks % 2 === 0 ? 1 : 99) })",
    ),
    /s2 reaches m2 \(#\d+\), which has sent it nothing/,
    /whether s2 asks for configuration 2/,
  ],
  [
    'a second server that appends no configuration',
    inServer("case 'configuration':", `$& if (${IS_SECOND}) return;`),
    /s2 gets configuration 2 from m2 \(#\d+\), and has never appended it/,
    /keeps s2 from appending/,
  ],
  [
    'a second server that hands no shard out',
    inServer("case 'give': {", `$& if (${IS_SECOND}) return;`),
    /still hears from s2 \(#\d+\), and appends no entry/,
    /keeps s2 from sending/,
  ],
  [
    'a second server that takes no command',
    inServer('return this.take(', `if (${IS_SECOND}) return; $&`),
    /only s2 reaches the log, and it has never sent anything to a client/,
    /each server has to do the work/,
  ],
  [
    'servers that turn to the other one late',
    inServer('this.ticks % servers.length', 'Math.floor(this.ticks / 45) % servers.length'),
    /Shard \d was on its way for \d+ ms of that time/,
    /^The servers are slow/,
  ],
  [
    'a client that retries late',
    inClient('3 * ROUND_TRIP_MS', '2200'),
    /sent nothing for \d+ ms before/,
    /^Retry sooner/,
  ],
  [
    'a client that turns to the other server late',
    inClient(
      'this.attempts %',
      '(group === MASTERS ? this.attempts : Math.floor(this.attempts / 40)) %',
    ),
    /kept to s\d, which it did not reach, for \d+ ms/,
    /with each retry/,
  ],
  [
    'a client that keeps to one server, in one sentence',
    inClient('this.attempts % servers.length', 'group === MASTERS ? $& : 0'),
    /has its answer\. c\d sends to s\d, which it does not reach, and never to s\d$/,
    /one counter/,
  ],
])('C11 names %s', async (_slip, edit, sentence, advice) => {
  const found = await findingWith('sharded-store', [edit], 'C11');
  expect(found.sentence).toMatch(sentence);
  expect(found.advice).toMatch(advice);
});
