// Slips in one field or one statement: each must fail, and its report must name the slip, not a later step.

import { expect, it } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

const ACK = "{ kind: 'ack', number: message.number, member: this.name() }";
const ANY_MEMBER: Edit = ['prober.ts', ' || probe.member !== member', ''];
const OWN_NUMBER: Edit = ['prober.ts', 'number: errand.number, member', 'number, member'];

const MISTAKES: readonly (readonly [name: string, id: string, said: RegExp, ...edits: Edit[]])[] = [
  [
    'an ack with the last number of its sender',
    'A3',
    /answered with the number \d+.*repeats the number of the ping/,
    ['member.ts', ACK, ACK.replace('message.number', 'this.lastNumber')],
  ],
  [
    'an ack that names the sender of the ping',
    'A7',
    /as `member`.*Put your own name there/,
    ['member.ts', ACK, ACK.replace('this.name()', 'from')],
    ANY_MEMBER,
  ],
  [
    'a proxy that pings the asker',
    'A2',
    /sent its ping to m\d instead/,
    ['member.ts', 'message.number, message.target', 'message.number, from'],
    ANY_MEMBER,
  ],
  [
    'a ping-req that names the proxy as its target',
    'A2',
    /a ping-req with "m\d" as `target`/,
    ['prober.ts', "'ping-req', number, target", '$&: proxy'],
    ANY_MEMBER,
  ],
  [
    'an errand that is kept under the number before that of its ping',
    'A3',
    /two errands may be mixed up/,
    ['prober.ts', 'this.errands.set(number', '$& - 1'],
  ],
  ['an ack that is forwarded as it came', 'A9', /under the number of its own ping/, OWN_NUMBER],
  ['an ack that is forwarded as it came', 'A13', /under the number of its own ping/, OWN_NUMBER],
  [
    'an update that is sent with its count',
    'B1',
    /put \{"update".*send only the update/,
    ['dissemination.ts', 'carried.push(rumour.update)', 'carried.push({ ...rumour } as never)'],
    [
      'believer.ts',
      'of updates) this.learn',
      'of updates.filter(({ member }) => member)) this.learn',
    ],
  ],
  [
    'a seventh update that tells the receiver of its failure',
    'B2',
    /about the receiver.*one other update less/,
    ['dissemination.ts', '=== MOST_UPDATES', '$& + (urgent === undefined ? 0 : 1)'],
  ],
  [
    'ping-reqs that count as one message',
    'B7',
    /the ping-reqs of one probe.*anew for each proxy/,
    [
      'prober.ts',
      "this.say(proxy, { kind: 'ping-req', number, target });",
      "{ this.say(proxy, { kind: 'ping-req', number, target }); if (proxy !== proxies[0]) for (const rumour of this.rumours.values()) rumour.sent -= 1; }",
    ],
  ],
  [
    'a forwarded ack that keeps the `from` of the target',
    'D17',
    /has "m3#2" as `from`.*also of an ack that you forward/,
    [
      'prober.ts',
      "this.say(errand.asker, { kind: 'ack', number: errand.number, member });",
      "this.send(errand.asker, { kind: 'ack', number: errand.number, member, from: member, updates: [] });",
    ],
  ],
  [
    'a ping-req that names a member as its target',
    'D14',
    /"m\d#2" as `target`.*nodeOf\(member\)/,
    ['prober.ts', "'ping-req', number, target", '$&: member'],
  ],
  ...['D5', 'D10'].map((id): (typeof MISTAKES)[number] => [
    'a proxy that forwards an ack to the `from` of the ping-req',
    id,
    /no such node.*Messages go to nodes/,
    ['member.ts', 'this.runErrand(from,', 'this.runErrand(message.from,'],
  ]),
  [
    'a join that is answered with the name of the node',
    'D3',
    /answered that it is now m3.*already speaks as m3#2.*into `as`/,
    ['member.ts', 'as: this.name()', 'as: this.id'],
  ],
  [
    'an errand whose timer looks it up by a text',
    'A4',
    /still knew of it.*name of a timer is a string/,
    ['prober.ts', 'this.forgetErrands();', ''],
    ['prober.ts', 'this.errands.set(', 'this.setTimer(`${number}`, PERIOD_MS); $&'],
    [
      'prober.ts',
      'else super.onTimer',
      'else if (!this.errands.delete(timer as never)) super.onTimer',
    ],
  ],
];

it.for(MISTAKES)('swim reports %s in %s', { timeout: 120_000 }, async ([, id, said, ...edits]) => {
  const { sentence, advice } = await findingWith('swim', edits, id);
  expect(`${sentence}. ${advice}`).toMatch(said);
});
