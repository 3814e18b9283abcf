// Mistakes on paths that few runs take: each must fail, and its report must name the cause.

import { expect, it } from 'vitest';
import { type Edit, failuresWith, findingWith, sentencesOf } from './edited-reference.ts';

const TIMEOUT_MS = 120_000;

const READ = 'for (const update of updates) this.learn(update);';
const PROXIES = 'this.random.shuffle(this.others().filter((node) => node !== target))';

const MISTAKES: readonly (readonly [name: string, id: string, said: RegExp, ...edits: Edit[]])[] = [
  [
    'a period without a probe between two rounds',
    'A1',
    /no ping in the period that began at 3000 ms\. When a round is over/,
    [
      'prober.ts',
      'if (this.order.length === 0)',
      'if (this.order.length === 0 || this.lastNumber > 0)',
    ],
  ],
  [
    'a welcome that lists each suspect with the first incarnation',
    'D12',
    /with the incarnation that is suspected/,
    [
      'member.ts',
      '...others]',
      "...others.map((one) => (one.state === 'suspect' ? { ...one, incarnation: 0 } : one))]",
    ],
  ],
  [
    "a join that does not answer the open 'leave'",
    'D9',
    /during its departure to join.*Answer each open 'leave' then/,
    ['member.ts', 'private join(id: RequestId): void {', '$& this.leaveRequest = undefined;'],
  ],
  [
    'a proxy that does not ping for a leaver',
    'D21',
    /said so in its ping-req/,
    ['member.ts', "case 'ping-req':", "$& if (this.recordOf(from)?.state === 'left') return;"],
  ],
  [
    'a refutation that drops the open probe',
    'C13',
    /heard that m1 is suspect.*Your probe, your errands and the timers of your suspicions go on/,
    ['believer.ts', 'this.hasRefuted();', '$& this.probe = undefined;'],
  ],
  [
    'a refutation that drops the errands',
    'C13',
    /heard that m1 is suspect \(#\d+\), and did not forward the ack/,
    ['believer.ts', 'this.hasRefuted();', '$& this.errands.clear();'],
  ],
  [
    'a refutation of its own that a member retires early',
    'C13',
    /passed its refutation on \d+ times instead of 12.*Keep your own refutation/,
    ['believer.ts', 'this.hasRefuted();', '$& this.rumours.get(this.id).sent = 1;'],
  ],
  [
    'a welcome that is cut to MOST_UPDATES',
    'D8',
    /does not list m7.*MOST_UPDATES does not limit a 'welcome'/,
    ['member.ts', '...others]', '$&.slice(0, 6)'],
  ],
  [
    'a departure that needs the present incarnation',
    'D16',
    /heard "m3#5 left, incarnation 0".*Ask the function of D1/,
    [
      'believer.ts',
      'const wasMember =',
      "if (update.state === 'left' && update.incarnation < this.recordOf(node)?.incarnation) return; $&",
    ],
  ],
  [
    'a welcome without its sender',
    'D8',
    /does not list m1.*Your table of the others may lack you\.$/,
    ['member.ts', '[this.myself(), ...others]', 'others'],
  ],
  [
    "a second 'leave' that replaces the first",
    'D9',
    /again during its departure.*has answered r\d+, but not r\d+.*Keep a list/,
    [
      'member.ts',
      'private leave(id: RequestId): void {',
      "$& if (this.standing === 'leaving') { this.leaveRequest = id; return; }",
    ],
  ],
  [
    "a 'leave' after the departure that gets no answer",
    'D9',
    /had left, and was asked to leave again.*at once/,
    [
      'member.ts',
      'private leave(id: RequestId): void {',
      "$& if (this.standing === 'out') return;",
    ],
  ],
  [
    'a health without an upper limit',
    'E2',
    /wait for a health of 10\. The worst health is 8/,
    ['lifeguard.ts', 'WORST_HEALTH = 8', 'WORST_HEALTH = 100'],
  ],
  [
    'a period that grows less than the wait for an ack',
    'E2',
    /an earlier period of m\d was too short for that rule.*grow less than your wait/,
    ['lifeguard.ts', 'periodMs() * (this.health + 1)', 'periodMs() * Math.max(1, this.health)'],
  ],
  [
    'an ack that leaves the health as it is',
    'E2',
    /period for a health of 1\. An acked probe takes away 1[^.]*\. Nothing else counted/,
    ['lifeguard.ts', 'isAnswered ? -1 : 1', 'isAnswered ? 0 : 1'],
  ],
  [
    'a worst health of 7',
    'E2',
    /The health stayed at 7/,
    ['lifeguard.ts', 'WORST_HEALTH = 8', 'WORST_HEALTH = 7'],
  ],
  [
    'a health above 8',
    'E2',
    /may have risen above 8/,
    ['lifeguard.ts', 'WORST_HEALTH = 8', 'WORST_HEALTH = 100'],
    ['lifeguard.ts', 'periodMs() * (this.health + 1)', 'periodMs() * Math.min(9, this.health + 1)'],
    ['lifeguard.ts', 'WithinMs() * (this.health + 1)', 'WithinMs() * Math.min(9, this.health + 1)'],
  ],
  [
    'a period whose timer is set before the last probe is judged',
    'E2',
    /first judge the last probe/,
    ['prober.ts', "this.setTimer('period', this.periodMs());", ''],
    ['prober.ts', 'this.endProbe();', "this.setTimer('period', this.periodMs()); $&"],
  ],
  [
    'nacks that are compared with PROXIES',
    'E7',
    /can ask only 1 instead of 3.*do not compare the nacks with PROXIES/,
    ['lifeguard.ts', '[...proxies]', "proxies.length < 3 ? [...proxies, 'none'] : [...proxies]"],
  ],
  [
    'a nack whose number is not compared',
    'E7',
    /sent only a late nack/,
    ['lifeguard.ts', 'if (this.probe?.number === number) this.hearProxy', 'this.hearProxy'],
  ],
  [
    'a target that is taken out of the chosen proxies',
    'A3',
    /did ask 3\. Take the target out of the list before/,
    ['prober.ts', PROXIES, 'this.random.shuffle(this.others())'],
    ['prober.ts', 'others.slice(0, PROXIES)', '$&.filter((node) => node !== target)'],
  ],
  [
    'a suspicion that ends an errand',
    'C14',
    /leaves your errands alone/,
    [
      'prober.ts',
      'if (errand !== undefined) {',
      "if (errand !== undefined && this.recordOf(nodeOf(member))?.state !== 'suspect') {",
    ],
  ],
  [
    'a contact that is drawn among those that left, too',
    'D11',
    /without those that left/,
    ['prober.ts', "state === 'confirmed');", "state === 'confirmed' || state === 'left');"],
    ['prober.ts', 'const { member }: Update', 'const { member, state }: Update'],
    ['prober.ts', 'this.say(nodeOf(member),', "if (state === 'confirmed') $&"],
  ],
  [
    'an ack that is forwarded under the known name',
    'D14',
    /forwarded it as an ack of m3#2/,
    [
      'prober.ts',
      'number: errand.number, member',
      '$&: this.recordOf(nodeOf(member))?.member ?? member',
    ],
  ],
  [
    'a later life that does not count if it arrives as a suspect',
    'D14',
    /m7#2 is suspected.*That is the wait for 7 members/,
    ['believer.ts', 'isLeaving = false;', '$& uncounted = 0;'],
    [
      'believer.ts',
      'this.records.set(node, update);',
      "$& if (!wasMember && update.state === 'suspect') this.uncounted += 1;",
    ],
    ['believer.ts', 'return size;', 'return size - this.uncounted;'],
  ],
  [
    'a new name that hides the rest of the updates',
    'D17',
    /Read all updates of a message/,
    [
      'believer.ts',
      READ,
      'const name = this.name(); for (const update of updates) if (name === this.name()) this.learn(update);',
    ],
  ],
  [
    'a new name that ends the handling of a message',
    'D17',
    /did not ping m3/,
    [
      'member.ts',
      'this.hear(message);',
      'const name = this.name(); $& if (name !== this.name()) return;',
    ],
  ],
  [
    'a join during a departure that asks nobody',
    'D17',
    /sent no 'hello'.*a join like any other/,
    [
      'member.ts',
      "if (this.standing === 'leaving') this.goOut();",
      'const was = this.standing; $&',
    ],
    ['member.ts', 'this.resumeSuspicions();', "$& if (was === 'leaving') this.standing = 'in';"],
  ],
  [
    'a suspicion that loses its timer during a departure',
    'D17',
    /Confirm a suspect during your departure/,
    [
      'believer.ts',
      'if (!timer.startsWith(SUSPICION))',
      'if (!timer.startsWith(SUSPICION) || this.isLeaving)',
    ],
    [
      'member.ts',
      "if (this.standing === 'leaving') this.goOut();",
      'const was = this.standing; $&',
    ],
    ['member.ts', 'this.resumeSuspicions();', "if (was === 'out') $&"],
  ],
  [
    'a health below 0',
    'E2',
    /never takes the health below 0/,
    ['lifeguard.ts', 'Math.max(this.health + events, 0)', 'this.health + events'],
    ['lifeguard.ts', 'periodMs() * (this.health + 1)', 'periodMs() * Math.max(1, this.health + 1)'],
    ['lifeguard.ts', 'WithinMs() * (this.health + 1)', 'WithinMs() * Math.max(1, this.health + 1)'],
  ],
  [
    'a probe of a suspect that costs no health',
    'E2',
    /suspected m\d already \(#\d+\)\. A failed probe of a suspect costs/,
    [
      'prober.ts',
      'this.hasProbed(probe.isAnswered);',
      "if (probe.isAnswered || this.recordOf(nodeOf(probe.member))?.state !== 'suspect') $&",
    ],
  ],
  [
    'an old suspicion that costs health',
    'E2',
    /had refuted already \(#\d+\)\. Add 1 to your health only when/,
    [
      'believer.ts',
      "if (state === 'suspect' && incarnation >=",
      "if (state === 'suspect' && incarnation < this.incarnation) this.hasRefuted(); $&",
    ],
  ],
  [
    'a shortest wait that leaves a member out',
    'E4',
    /shortest wait for 7 members, and the group has 8/,
    ['lifeguard.ts', 'spreadRounds(this.size())', 'spreadRounds(this.size() - 1)'],
  ],
  [
    'a nack whose sender is no news',
    'E9',
    /The `from` of a nack is news/,
    ['believer.ts', 'hear({ from, updates }', 'hear({ kind, from, updates }'],
    ['believer.ts', 'this.learn({ member: from,', "if (kind !== 'nack') $&"],
  ],
  [
    'a proxy that sends no nack while it leaves',
    'E9',
    /was leaving .* sent no nack/,
    ['lifeguard.ts', 'if (errand !== undefined)', 'if (errand !== undefined && !this.isLeaving)'],
  ],
  [
    'a member that takes m10 for one of its own lives',
    'D16',
    /'m10' begins with 'm1'/,
    ['believer.ts', 'if (node === this.id)', 'if (update.member.startsWith(this.id))'],
  ],
  [
    'a suspicion with the incarnation of the accuser',
    'C7',
    /the incarnation that you know of the suspect: not your own/,
    ['prober.ts', "{ ...known, state: 'suspect',", '$& incarnation: this.incarnation,'],
  ],
  [
    'a proxy that reads acks only while it has a probe',
    'D14',
    /m3 acked .*no probe of your own yet/,
    ['prober.ts', 'if (errand !== undefined) {', 'if (errand !== undefined && this.probe) {'],
  ],
  [
    'a count that begins at 1',
    'B7',
    /count (of an update )?begins at 0/,
    ['believer.ts', '{ update, sent: 0 }', '{ update, sent: 1 }'],
  ],
  [
    'a count for a group without the member itself',
    'B7',
    /as in a group of 15, and 16 members are left/,
    ['believer.ts', '0 : spreadRounds(this.size())', '0 : spreadRounds(this.size() - 1)'],
  ],
  [
    'an update that is counted though it found no room',
    'B2',
    /had no room for it \(#\d+\)\. An update that finds no room stays/,
    ['dissemination.ts', 'if (carried.length === MOST_UPDATES) break;', ''],
    ['dissemination.ts', 'carried.push(rumour.update);', 'if (carried.length < MOST_UPDATES) $&'],
  ],
  [
    'a proxy that refuses errands while its own probe waits for proxies',
    'A9',
    /did not ping m4 at all.*while your own probe waits/,
    ['prober.ts', 'this.hasAsked(proxies);', '$& this.askedFor = number;'],
    ['prober.ts', 'lastNumber = 0;', '$& askedFor = -1;'],
    [
      'prober.ts',
      'target: NodeId): void {\n    const number',
      'target: NodeId): void { if (this.askedFor === this.probe?.number) return; const number',
    ],
  ],
  [
    'an ack that is compared with the node of a later life',
    'D4',
    /probed m4#2 .*got its ack.*Keep the whole name/,
    ['prober.ts', 'probe.member !== member) return;', 'nodeOf(probe.member) !== member) return;'],
  ],
  [
    'a later life that is kept without an output',
    'D4',
    /told m1 of m4#2, and m1 never output that name/,
    ['believer.ts', 'this.spread(update);', 'if (update.member === node) $&'],
  ],
  [
    'a wait that grows with the health',
    'E4',
    /its health is bad.*not from the length of your present period/,
    ['lifeguard.ts', 'this.size()) * PERIOD_MS', 'this.size()) * this.periodMs()'],
  ],
  [
    'a shortest wait in periods instead of milliseconds',
    'E4',
    /72 ms after its own suspicion.*by PERIOD_MS/,
    ['lifeguard.ts', 'this.size()) * PERIOD_MS', 'this.size())'],
  ],
  [
    'witnesses that all count the same',
    'E8',
    /the same share.*use the logarithm/,
    [
      'lifeguard.ts',
      'naturalLogarithm(otherWitnesses + 1) / naturalLogarithm(enough + 1)',
      'otherWitnesses / enough',
    ],
  ],
];

it.for(MISTAKES)(
  'swim reports %s in %s',
  { timeout: TIMEOUT_MS },
  async ([, id, said, ...edits]) => {
    const { sentence, advice } = await findingWith('swim', edits, id);
    expect(`${sentence}. ${advice}`).toMatch(said);
  },
);

it('the long scenes of swim accept a timer of 10 ms', { timeout: TIMEOUT_MS }, async () => {
  const poll = "this.setTimer('poll', 10);";
  const edits: Edit[] = [
    ['member.ts', 'override onStart(): void {', `$& ${poll}`],
    ['prober.ts', "if (timer === 'period')", `if (timer === 'poll') ${poll} else $&`],
  ];
  expect(sentencesOf(await failuresWith('swim', edits, 'D11 D15'))).toEqual([]);
});
