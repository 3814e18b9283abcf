import { runTests } from '@netsplit/harness';
import { describe, expect, test } from 'vitest';
import { type Edit, editedReference, failuresWith, testsOf } from './edited-reference.ts';

// Each case edits the reference a little, and runs only the tests that look at the edited behaviour.

const tests = await testsOf('swim');
const TIMEOUT_MS = 120_000;

/** A probe changes the health by this expression. */
function probeCosts(points: string): Edit[] {
  const asked = 'this.silentProxies = [...proxies];';
  return [
    ['lifeguard.ts', 'health = 0;', 'health = 0; asked = 0;'],
    ['lifeguard.ts', asked, `${asked} this.asked = proxies.length;`],
    ['lifeguard.ts', 'if (this.silentProxies.length > 0) this.suffer(1);', ''],
    [
      'lifeguard.ts',
      'this.suffer(isAnswered ? -1 : 1);',
      `const silent = this.silentProxies.length; this.suffer(isAnswered ? -1 : ${points}); this.asked = 0;`,
    ],
  ];
}

const MEMBERLIST_HEALTH = probeCosts('this.asked === 0 ? 1 : silent');

const ASK = 'const proxies = others.slice(0, PROXIES);';
const SECOND_PING: Edit = ['prober.ts', ASK, `${ASK} this.say(target, { kind: 'ping', number });`];

/** A probe has a second number, and an ack with either one answers it. */
const SECOND_NUMBER: Edit[] = [
  ['prober.ts', 'lastNumber = 0;', 'lastNumber = 0; second = 0;'],
  [
    'prober.ts',
    'this.probe = { number,',
    'this.second = this.nextNumber(); this.probe = { number,',
  ],
  [
    'member.ts',
    'this.hear(message);',
    "this.hear(message); if (this.probe && (message.kind === 'ack' || message.kind === 'nack') && message.number === this.second) message = { ...message, number: this.probe.number };",
  ],
];

const UNSCALED_ACK_WAIT: Edit = [
  'lifeguard.ts',
  'super.ackWithinMs() * (this.health + 1)',
  'super.ackWithinMs()',
];
const LATE_NACK: Edit = ['lifeguard.ts', 'NACK_AFTER = 0.8', 'NACK_AFTER = 1'];
const NO_SUSPECT_AS_PROXY: Edit = [
  'prober.ts',
  'node !== target',
  "node !== target && this.recordOf(node)?.state === 'alive'",
];
const SHORT_WAIT_IN_SMALL_GROUPS: Edit = [
  'lifeguard.ts',
  'enough < 1',
  'enough < ENOUGH_WITNESSES',
];

const SCALED_NACK: Edit = [
  'lifeguard.ts',
  'NACK_AFTER * ACK_WITHIN_MS',
  'NACK_AFTER * this.ackWithinMs()',
];
const SWAP_IN: Edit = [
  'prober.ts',
  'this.order.splice(this.random.integer(this.place, this.order.length), 0, node);',
  'const at = this.random.integer(0, this.order.length); this.order.push(this.order[at] ?? node); this.order[at] = node;',
];

/** A suspect hears of the suspicion first only if this holds. `isProbing` holds for the first ping of a probe. */
function buddyIf(condition: string): Edit[] {
  const ping = "this.say(target, { kind: 'ping', number });";
  const wait = "this.setTimer('no ack',";
  return [
    ['prober.ts', 'place = 0;', 'place = 0; isProbing = false;'],
    [
      'prober.ts',
      `${ping}\n    ${wait}`,
      `this.isProbing = true; ${ping} this.isProbing = false; ${wait}`,
    ],
    ['lifeguard.ts', "=== 'suspect' ? known", `=== 'suspect' && ${condition} ? known`],
  ];
}

const BUDDY_IN_PROBES = buddyIf('this.isProbing');

/** A member that hears that it is confirmed changes its health by this statement. */
function onANewName(statement: string): Edit {
  const next = 'private suffer(';
  return [
    'lifeguard.ts',
    next,
    `protected override heardToHaveFailed(): void { ${statement}; super.heardToHaveFailed(); } ${next}`,
  ];
}

function afterANewName(statements: string): Edit {
  return [
    'member.ts',
    'this.generation + 1);\n    this.spread(this.myself());',
    `$& ${statements}`,
  ];
}

const NEW_PERIOD = afterANewName(
  'this.probe = undefined; this.silentProxies = []; this.beginPeriod();',
);

const READ_UPDATES = 'for (const update of updates) this.learn(update);';
const READ_SENDER = "this.learn({ member: from, state: 'alive', incarnation: 0 });";
const RECORD_SENDER = `{ const was = this.rumours.get(nodeOf(from)); ${READ_SENDER} if (this.rumours.get(nodeOf(from)) !== was) this.rumours.delete(nodeOf(from)); }`;

/** `retime` moves the end of the open period, and of the wait for an ack, to where the present health puts them. */
const RETIME: Edit[] = [
  ['prober.ts', 'place = 0;', 'place = 0; beganMs = 0; isWaiting = false;'],
  ['prober.ts', 'this.forgetErrands();', '$& this.beganMs = this.now(); this.isWaiting = true;'],
  ['prober.ts', 'private askOthers(): void {', '$& this.isWaiting = false;'],
  [
    'prober.ts',
    'protected nextNumber(',
    `retime(): void {
      const left = (ms: number): number => Math.max(0, this.beganMs + ms - this.now());
      this.setTimer('period', left(this.periodMs()));
      if (this.isWaiting) this.setTimer('no ack', left(this.ackWithinMs()));
    } $&`,
  ],
];
const STRETCH_AT_ONCE: Edit[] = [
  ...RETIME,
  ['lifeguard.ts', 'hasRefuted(): void {\n    this.suffer(1);', '$& this.retime();'],
];

/** The timer for the ack sets the one for the rest of the period. */
const TWO_STAGES: Edit[] = [
  [
    'prober.ts',
    "probe.isAnswered = true;\n    this.cancelTimer('no ack');",
    'probe.isAnswered = true;',
  ],
  [
    'prober.ts',
    'private askOthers(): void {',
    "$& this.setTimer('period', this.periodMs() - this.ackWithinMs());",
  ],
];

/** The first ack of a probe makes the health better when it arrives. These statements follow. */
function healAtOnce(statements = ''): Edit[] {
  return [
    ['lifeguard.ts', 'this.suffer(isAnswered ? -1 : 1);', 'if (!isAnswered) this.suffer(1);'],
    [
      'prober.ts',
      'probe.isAnswered = true;',
      `if (!probe.isAnswered) { this.suffer?.(-1); ${statements} } $&`,
    ],
  ];
}

const ALLOWED: readonly (readonly [name: string, ids: string, edits: readonly Edit[]])[] = [
  [
    'each suspicion of Lifeguard ends 45 ms late',
    'E4 E8 E12',
    [['believer.ts', 'SUSPICION + node, waitMs', '$& + 45']],
  ],
  [
    'each hello says that its sender is alive',
    'D4 D7 D8',
    [
      [
        'member.ts',
        "this.say(this.random.pick(this.peers), { kind: 'hello' });",
        "{ const to = this.random.pick(this.peers); this.send(to, { kind: 'hello', from: this.name(), updates: [this.myself(), this.urgentFor(to)].filter(Boolean) }); }",
      ],
    ],
  ],
  [
    'a failed probe suspects only the incarnation that was probed, as in memberlist',
    'C14',
    [
      ['prober.ts', 'isAnswered: false }', 'isAnswered: false, probed: known.incarnation }'],
      ['prober.ts', "{ ...known, state: 'suspect',", '$& incarnation: probe.probed,'],
    ],
  ],
  ['a refutation stretches the open period', 'E2 E7 E14', STRETCH_AT_ONCE],
  ['the rest of a period follows the health after the wait for an ack', 'E2 E7', TWO_STAGES],
  [
    'an ack shortens the rest of a period',
    'E1 E2 E7',
    [...TWO_STAGES, ...healAtOnce(), SCALED_NACK],
  ],
  [
    'each change of health moves the end of the open period',
    'E2 E7',
    [...STRETCH_AT_ONCE, ...healAtOnce('this.retime();')],
  ],
  [
    'a timer is set again for the last fraction of a microsecond',
    'E8',
    [
      [
        'lifeguard.ts',
        'if (!timer.startsWith(NACK))',
        `const open = this.suspicions.get(timer.split(' ').at(-1) ?? '');
        const leftMs = open ? open.sinceMs + this.waitMs(open.witnesses.length - 1) - this.now() : 0;
        if (leftMs > 0 && leftMs < 1) return this.setTimer(timer, leftMs); $&`,
      ],
    ],
  ],
  [
    'a life that is known only from a `from` is not passed on',
    'D20',
    [['believer.ts', READ_SENDER, RECORD_SENDER]],
  ],
  [
    'a new name spreads only from the `from` of its messages',
    'D20',
    [
      [
        'believer.ts',
        "this.output('believes',",
        "if (member !== this.id && member === this.name() && state === 'alive' && incarnation === 0) this.rumours.delete(this.id); $&",
      ],
    ],
  ],
  [
    'a departure is passed on at once, in pings of its own',
    'D21',
    [
      [
        'member.ts',
        'this.isLeaving = true;\n    this.spread(this.myself());',
        "$& const all = this.others(); for (let sent = 0; all.length > 0 && this.rumours.has(this.id); sent++) this.say(all[sent % all.length], { kind: 'ping', number: this.nextNumber() }); this.goOut();",
      ],
    ],
  ],
  ...['0', 'this.periodMs()'].map((delay): (typeof ALLOWED)[number] => [
    `a new name begins a period by a timer of ${delay}`,
    'E2 E7',
    [
      afterANewName(
        `this.probe = undefined; this.silentProxies = []; this.setTimer('period', ${delay});`,
      ),
    ],
  ]),
  [
    'a new name counts its pings anew',
    'A4',
    [afterANewName('this.probe = undefined; this.errands.clear(); this.lastNumber = 0;')],
  ],
  ['a failed probe costs a point for each silent proxy and no other', 'E2 E7', MEMBERLIST_HEALTH],
  [
    'a failed probe costs one point unless all proxies sent a nack',
    'E7',
    probeCosts('this.asked === 0 || silent > 0 ? 1 : 0'),
  ],
  ['a second ping goes out with the ping-reqs', 'C4 E2 E7', [SECOND_PING]],
  [
    'the second ping has a number of its own',
    'A7 E7',
    [
      ...SECOND_NUMBER,
      ['prober.ts', ASK, `${ASK} this.say(target, { kind: 'ping', number: this.second });`],
    ],
  ],
  [
    'the ping-reqs have a number of their own',
    'A7 C4 E7',
    [...SECOND_NUMBER, ['prober.ts', 'number, target }', 'number: this.second, target }']],
  ],
  [
    'a timer acts only if the clock has advanced',
    'C7',
    [
      [
        'prober.ts',
        "if (timer === 'period')",
        "if (this.now() === 0) this.setTimer(timer, 1); else if (timer === 'period')",
      ],
    ],
  ],
  [
    'a probe costs no health if its target is confirmed meanwhile',
    'E2',
    [['prober.ts', 'this.hasProbed(probe', 'if (this.isMember(nodeOf(probe.member))) $&']],
  ],
  [
    'the long wait of a suspicion is not built yet, so a deaf member is soon alone',
    'E2',
    [['lifeguard.ts', 'LONGEST_SUSPICION = 6', 'LONGEST_SUSPICION = 1']],
  ],
  ['a new name begins a new period', 'E2', [NEW_PERIOD]],
  [
    'a ping announces a new name',
    'E2',
    [afterANewName("this.say(this.others()[0], { kind: 'ping', number: this.nextNumber() });")],
  ],
  ['a new name begins with the best health', 'E2', [onANewName('this.health = 0')]],
  ['a new name costs a point of health', 'E2', [onANewName('this.suffer(1)')]],
  ['the wait for a direct ack does not grow with the health', 'E2', [UNSCALED_ACK_WAIT]],
  ['a proxy sends its nack after the whole wait for an ack', 'E1 E7', [LATE_NACK]],
  ['no suspect is asked to be a proxy', 'E7', [NO_SUSPECT_AS_PROXY]],
  ['a group of fewer than five begins with the shortest wait', 'E8', [SHORT_WAIT_IN_SMALL_GROUPS]],
  ['the wait before a nack grows with the health of the proxy', 'E1 E2 E7', [SCALED_NACK]],
  ['a newcomer takes a random place, whose member moves to the end', 'D8', [SWAP_IN]],
  [
    'a newcomer is inserted anywhere in the list, and the index stays',
    'D8',
    [['prober.ts', 'this.random.integer(this.place,', 'this.random.integer(0,']],
  ],
  ['a ping for another member does not tell a suspect first', 'E3 E6', BUDDY_IN_PROBES],
  [
    'a second ping carries no updates',
    'E3 E6',
    [
      [
        'prober.ts',
        ASK,
        `${ASK} this.send(target, { kind: 'ping', number, from: this.name(), updates: [] });`,
      ],
    ],
  ],
  [
    'its own failed probe does not shorten its own wait',
    'E4 E8',
    [
      [
        'lifeguard.ts',
        'suspicion.witnesses.length - 1',
        'suspicion.witnesses.slice(1).filter((one) => one !== this.name()).length',
      ],
    ],
  ],
  [
    'a further witness is output like any other news',
    'E8',
    [
      [
        'lifeguard.ts',
        'this.rumours.set(node, { update: { member, state, incarnation, by }, sent: 0 });',
        'this.spread({ member, state, incarnation, by });',
      ],
    ],
  ],
  [
    'a join forgets the group, and only a peer that was asked may welcome',
    'D8 E8',
    [
      ['member.ts', "standing: Standing = 'in';", '$& greeted = new Set();'],
      [
        'member.ts',
        'this.isLeaving = false;',
        '$& this.records.clear(); this.rumours.clear(); this.isFounder = false;',
      ],
      [
        'member.ts',
        "this.say(this.random.pick(this.peers), { kind: 'hello' });",
        "{ const peer = this.random.pick(this.peers); this.greeted.add(peer); this.say(peer, { kind: 'hello' }); }",
      ],
      [
        'member.ts',
        'this.hear(message);',
        "if (message.kind === 'welcome' && !this.greeted.has(from)) return; $&",
      ],
    ],
  ],
  [
    'a member makes all these choices of memberlist at once',
    'D8 E1 E2 E3 E7 E8',
    [
      SWAP_IN,
      ...BUDDY_IN_PROBES,
      ...MEMBERLIST_HEALTH,
      SECOND_PING,
      UNSCALED_ACK_WAIT,
      LATE_NACK,
      NO_SUSPECT_AS_PROXY,
      SHORT_WAIT_IN_SMALL_GROUPS,
    ],
  ],
];

const NO_REFUTATION_POINT: Edit = [
  'lifeguard.ts',
  'hasRefuted(): void {\n    this.suffer(1);',
  'hasRefuted(): void {',
];

const WRONG_HEALTH: readonly (readonly [name: string, edits: readonly Edit[]])[] = [
  ['a failed probe never costs a point', probeCosts('0')],
  ['a failed probe costs one point whatever the proxies do', probeCosts('1')],
  ['each proxy costs a point, also one that sent a nack', probeCosts('this.asked')],
  ['a failed probe without proxies costs nothing', probeCosts('silent')],
  ['nacks cost points and silence does not', probeCosts('1 + this.asked - silent')],
  [
    'a refutation stretches the open period and costs two points',
    [...STRETCH_AT_ONCE, ['lifeguard.ts', 'this.retime();', 'this.suffer(1); $&']],
  ],
  [
    'a refutation stretches only the open period',
    [...STRETCH_AT_ONCE, ['lifeguard.ts', 'this.retime();', '$& this.suffer(-1);']],
  ],
  ["a refutation costs nothing, with the paper's rule", [NO_REFUTATION_POINT]],
  [
    "a refutation costs nothing, with memberlist's rule",
    [...MEMBERLIST_HEALTH, NO_REFUTATION_POINT],
  ],
];

const LOST_TURNS: readonly (readonly [name: string, id: string, edit: Edit, advice: RegExp])[] = [
  [
    'a removal shifts the list',
    'A5',
    [
      'prober.ts',
      'for (;;) {',
      'for (;;) { this.order = this.order.filter((node) => this.isMember(node));',
    ],
    /shifts/,
  ],
  [
    'a failure begins a new round',
    'A5',
    [
      'prober.ts',
      'for (;;) {',
      'for (;;) { if (!this.order.every((node) => this.isMember(node))) this.order = [];',
    ],
    /shuffle/,
  ],
  [
    'a departure shifts the list',
    'D8',
    [
      'prober.ts',
      'for (;;) {',
      "for (;;) { this.order = this.order.filter((node) => this.recordOf(node)?.state !== 'left');",
    ],
    /shifts/,
  ],
  [
    'a newcomer begins a new round',
    'D8',
    [
      'prober.ts',
      'if (this.order.includes(node, this.place)) return;',
      'this.order = []; this.place = 0;',
    ],
    /shuffle/,
  ],
];

const IGNORE_DEAD_STRANGERS: Edit = [
  'believer.ts',
  'const wasMember =',
  'if (this.recordOf(node) === undefined && !isIn(update)) return; const wasMember =',
];
const SHORT_ERRANDS: Edit = [
  'prober.ts',
  'if (errand !== undefined) {',
  'if (errand !== undefined && this.now() < errand.untilMs - PERIOD_MS + ACK_WITHIN_MS) {',
];

const HARMFUL: readonly (readonly [name: string, ids: string, edits: Edit[], advice: RegExp])[] = [
  [
    'it ignores the end of a member it never knew',
    'D4 D8',
    [IGNORE_DEAD_STRANGERS],
    /bring it back/,
  ],
  ['a proxy stops forwarding after ACK_WITHIN_MS', 'A8 E7', [SHORT_ERRANDS], /suspect/],
  [
    'an ack of a suspect sets its timer anew',
    'C9 C11',
    [
      [
        'prober.ts',
        'probe.isAnswered = true;',
        "probe.isAnswered = true; const known = this.recordOf(nodeOf(member)); if (known?.state === 'suspect') this.awaitRefutation(nodeOf(member), this.suspicionMs(known));",
      ],
    ],
    /An ack of the suspect neither stops/,
  ],
  [
    'it takes m17 for itself',
    'B7',
    [['believer.ts', 'node === this.id', 'node.startsWith(this.id)']],
    /whole names/,
  ],
  [
    'its worst health is 7',
    'E2',
    [['lifeguard.ts', 'WORST_HEALTH = 8', 'WORST_HEALTH = 7']],
    /the worst is 8/,
  ],
  [
    'a ping of the target answers the probe',
    'A4',
    [
      [
        'member.ts',
        "case 'ping':",
        "case 'ping': if (this.probe?.member === message.from) this.probe.isAnswered = true;",
      ],
    ],
    /Any other message of the target/,
  ],
  [
    'it keeps sixteen errands at most',
    'A8',
    [['prober.ts', 'this.errands.set(', 'if (this.errands.size < 16) this.errands.set(']],
    /no limit/,
  ],
  [
    'it asks no proxy if there are too few',
    'A9',
    [['prober.ts', ASK, `if (others.length < PROXIES) return; ${ASK}`]],
    /ask all of them/,
  ],
  [
    'the ack of an errand stops the timer of its probe',
    'A9',
    [
      [
        'prober.ts',
        'if (errand !== undefined) {',
        "if (errand !== undefined) { this.cancelTimer('no ack');",
      ],
    ],
    /nor stop its timer/,
  ],
  [
    'old news hides the rest of a message',
    'B8',
    [
      [
        'believer.ts',
        'of updates) this.learn(update);',
        'of updates) { if (!overrides(update, this.recordOf(nodeOf(update.member)))) break; this.learn(update); }',
      ],
    ],
    /skip only that one/,
  ],
  [
    'it overlooks its own name in a ping-req',
    'C8',
    [
      [
        'member.ts',
        'this.hear(message);',
        "this.hear(message.kind === 'ping-req' ? { ...message, updates: message.updates.filter(({ member }) => member !== this.name()) } : message);",
      ],
    ],
    /whatever its kind/,
  ],
  [
    'it keeps a greater incarnation of a living member to itself',
    'C8',
    [
      [
        'believer.ts',
        'this.records.set(node, update);\n    this.spread(update);',
        "const isQuiet = update.state === this.recordOf(node)?.state && update.state === 'alive'; this.records.set(node, update); this.spread(update); if (isQuiet) this.rumours.delete(node);",
      ],
    ],
    /only raises the incarnation/,
  ],
  [
    'it welcomes after its departure',
    'D9',
    [
      [
        'member.ts',
        "if (this.standing === 'out') return;",
        "if (this.standing === 'out' && message.kind !== 'hello') return;",
      ],
    ],
    /every kind of message/,
  ],
  [
    'a hello does not tell the failed',
    'D16',
    [
      [
        'member.ts',
        "this.say(this.random.pick(this.peers), { kind: 'hello' })",
        "this.send(this.random.pick(this.peers), { kind: 'hello', from: this.name(), updates: [] })",
      ],
    ],
    /a 'hello' too/,
  ],
  [
    'only its last errand gets a nack',
    'E7',
    [
      [
        'lifeguard.ts',
        'super.runErrand(',
        'this.cancelTimer(`${NACK}${this.lastNumber}`); super.runErrand(',
      ],
    ],
    /a wait of its own/,
  ],
  [
    'it counts an update that lost its place to the one about the receiver',
    'D16 E10',
    [
      [
        'dissemination.ts',
        'carried.length === MOST_UPDATES',
        'carried.length === MOST_UPDATES + (urgent ? 1 : 0)',
      ],
      ['dissemination.ts', '  }\n  return carried;', '} return carried.slice(0, MOST_UPDATES);'],
    ],
    /cut the list first/,
  ],
  [
    'it computes the limit of its counts once',
    'D17',
    [
      [
        'believer.ts',
        '0 : spreadRounds(this.size())',
        '0 : (this.limit ??= spreadRounds(this.size()))',
      ],
    ],
    /as it is now/,
  ],
  [
    'it looks for its departure under its first name',
    'D17',
    [
      [
        'member.ts',
        '!this.rumours.has(this.id)',
        'this.rumours.get(this.id)?.update.member !== this.id',
      ],
    ],
    /Spread your departure/,
  ],
  [
    'its probe follows the record of the target',
    'D10',
    [
      [
        'believer.ts',
        'this.records.set(node, update);',
        '$& if (this.probe && nodeOf(this.probe.member) === node) this.probe.member = update.member;',
      ],
    ],
    /Copy the name/,
  ],
  [
    'its suspicion of a later life names no witness',
    'E11',
    [
      [
        'prober.ts',
        'by: this.name()',
        '...(known.member === nodeOf(known.member) && { by: this.name() })',
      ],
    ],
    /names its witness/,
  ],
  [
    "a proxy that forwards the ack of another life is silent, with memberlist's rule",
    'E7',
    [
      ...MEMBERLIST_HEALTH,
      ['lifeguard.ts', 'this.hearProxy(from);\n    super', 'if (this.probe.member === member) $&'],
    ],
    /is not silent/,
  ],
  [
    'a welcome sets the timers of suspicions anew',
    'D12',
    [['member.ts', "case 'welcome':", '$& this.resumeSuspicions();']],
    /may come late or twice/,
  ],
  [
    'a welcome clears the suspicion of its sender',
    'D12',
    [
      [
        'member.ts',
        "case 'welcome':",
        "$& if (this.records.get(from)?.state === 'suspect') { this.records.delete(from); this.hear(message); }",
      ],
    ],
    /may come late or twice/,
  ],
  [
    'a life has room for a million incarnations',
    'D16',
    [['override.ts', 'lives > 0', '1e6 * lives + heard.incarnation > known.incarnation']],
    /as two numbers/,
  ],
  ['its own probe does not tell a suspect first', 'E3', buddyIf('!this.isProbing'), /suspected/],
  [
    'it keeps a second suspicion to itself',
    'C13',
    [
      [
        'believer.ts',
        'this.records.set(node, update);\n    this.spread(update);',
        "const isQuiet = update.state === 'suspect' && this.recordOf(node)?.state === 'suspect'; $& if (isQuiet) this.rumours.delete(node);",
      ],
    ],
    /though the state stays the same/,
  ],
  [
    'it believes nothing that a suspect says of others',
    'C13',
    [
      [
        'member.ts',
        'this.hear(message);',
        "this.hear(this.recordOf(from)?.state === 'suspect' ? { ...message, updates: message.updates.filter(({ member }) => [from, this.id].includes(member.split('#')[0])) } : message);",
      ],
    ],
    /also if you suspect its sender/,
  ],
  [
    'its own refutation always gets a place',
    'C13',
    [
      [
        'believer.ts',
        'this.urgentFor(to));',
        "$& const own = this.rumours.get(this.id); if (own?.update.state === 'alive' && !updates.includes(own.update)) { const out = this.rumours.get(nodeOf(updates.pop().member)); if (out) out.sent -= 1; updates.push(own.update); if (++own.sent >= limit) this.rumours.delete(this.id); }",
      ],
    ],
    /lowest counts go first/,
  ],
  [
    'its welcome leaves out the asker',
    'D19',
    [
      [
        'member.ts',
        'updates: this.allKnown()',
        '$&.filter(({ member }) => member !== message.from)',
      ],
    ],
    /the asker too/,
  ],
  [
    'it only records a sender, and then reads its update',
    'D20',
    [['believer.ts', READ_UPDATES, `${RECORD_SENDER} $&`]],
    /read the updates first/,
  ],
  [
    'its departure replaces all other news',
    'D21',
    [['member.ts', 'this.isLeaving = true;', '$& this.rumours.clear();']],
    /keep the others/,
  ],
  [
    'it asks no proxy while it leaves',
    'D21',
    [['prober.ts', 'this.probe === undefined || this.probe.isAnswered', '$& || this.isLeaving']],
    /a whole probe/,
  ],
  [
    'it judges no probe that ends at the worst health',
    'E14',
    [
      [
        'prober.ts',
        'this.hasProbed(probe.isAnswered);',
        'const isUnwell = this.health === 8; $& if (isUnwell) return;',
      ],
    ],
    /never its verdict/,
  ],
];

describe('the tests accept a member', { timeout: TIMEOUT_MS }, () => {
  test.each(ALLOWED)('where %s', async (_name, ids, edits) => {
    const failures = await failuresWith('swim', edits, ids);
    expect(failures.map(({ test: { id }, violation }) => `${id}: ${violation.sentence}`)).toEqual(
      [],
    );
  });
});

describe('E7 rejects a member', { timeout: TIMEOUT_MS }, () => {
  test.each(WRONG_HEALTH)('where %s', async (_name, edits) => {
    const [failure] = await failuresWith('swim', edits, 'E7');
    expect(failure?.violation.sentence).toMatch(/began a period .* so it should last/);
  });
});

describe('the tests say why they reject a member', { timeout: TIMEOUT_MS }, () => {
  test.each(HARMFUL)('where %s', async (_name, ids, edits, advice) => {
    const failures = await failuresWith('swim', edits, ids);
    expect(failures.map(({ test: { id } }) => id).join(' ')).toBe(ids);
    for (const failure of failures) expect(failure.advice).toMatch(advice);
  });
});

describe('the report of a broken round names the cause', { timeout: TIMEOUT_MS }, () => {
  test.each(LOST_TURNS)('where %s', async (_name, id, edit, advice) => {
    const [failure] = await failuresWith('swim', [edit], id);
    expect(failure?.violation.sentence).toMatch(/twice before it probed/);
    expect(failure?.advice).toMatch(advice);
  });
});

describe('C6', { timeout: TIMEOUT_MS }, () => {
  test('passes the reference when a refutation misses a member by chance', async () => {
    const [result] = await runTests({
      tests: tests.filter(({ id }) => id === 'C6'),
      subject: await editedReference('swim', []),
      seed: 2190,
      runs: 40,
      twice: false,
    });
    expect(result?.failure?.violation.sentence).toBeUndefined();
    expect(result?.status).toBe('passed');
  });

  test('names the member that did not refute', async () => {
    const edit: Edit = ['believer.ts', 'this.incarnation = incarnation + 1;', ''];
    const [failure] = await failuresWith('swim', [edit], 'C6');
    expect(failure?.violation.sentence).toMatch(/m\d heard at #\d+ that it is suspected/);
  });
});

test.each([
  ['number, member', /forwarded the ack under the number \d+, and the ping-req had \d+/],
  ['number: errand.number, member: this.name()', /forwarded the ack with the member m\d, not m\d/],
])('A3 blames a proxy that forwards an ack with { %s }', async (fields, sentence) => {
  const edit: Edit = ['prober.ts', 'number: errand.number, member', fields];
  const [failure] = await failuresWith('swim', [edit], 'A3');
  expect(failure?.violation.sentence).toMatch(sentence);
});

// A run that meets no need draws 800 cases, which takes seconds. So this asks only for the advice.
test('C6 points to the order of heard and known news if no member was ever suspected', () => {
  const guide = tests.find(({ id }) => id === 'C6')?.guide;
  const mark = 'a member suspected another';
  const advice =
    typeof guide === 'function' ? guide({ kind: 'vacuous', sentence: '', mark, runs: 800 }) : guide;
  expect(advice).toMatch(/No member has output the state 'suspect'.*not the other way round/);
});

test('A7 accepts a member that drops an unanswered probe when it takes a new name', async () => {
  const [result] = await runTests({
    tests: tests.filter(({ id }) => id === 'A7'),
    subject: await editedReference('swim', [NEW_PERIOD]),
    seed: 50,
    runs: 20,
    twice: false,
  });
  expect(result?.failure?.violation.sentence).toBeUndefined();
  expect(result?.status).toBe('passed');
});

test('B4 passes the reference when nobody probes the crashed member for five periods', async () => {
  const [result] = await runTests({
    tests: tests.filter(({ id }) => id === 'B4'),
    subject: await editedReference('swim', []),
    seed: 169,
    twice: false,
  });
  expect(result?.failure?.violation.sentence).toBeUndefined();
  expect(result?.status).toBe('passed');
});

test('B8 rejects a member that passes an ack on without reading its updates', async () => {
  const edit: Edit = [
    'member.ts',
    'this.hear(message);',
    "if (message.kind !== 'ack' || !this.errands.has(message.number)) $&",
  ];
  const [failure] = await failuresWith('swim', [edit], 'B8');
  expect(failure?.advice).toContain('only pass that ack on');
});

test.each([
  [50, 0],
  [100, 1],
])('a suspicion that ends %i ms late fails %i times in C3', async (lateMs, failures) => {
  const edit: Edit = ['believer.ts', 'spreadRounds(this.size()) * PERIOD_MS', `$& + ${lateMs}`];
  expect(await failuresWith('swim', [edit], 'C3')).toHaveLength(failures);
});
