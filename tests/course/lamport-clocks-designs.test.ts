// Lab lamport-clocks passes other designs than the reference's, and explains their mistakes in their own terms.

import { expect, test } from 'vitest';
import { failuresWith, sentencesOf, type Edit } from './edited-reference.ts';

const LAB = 'lamport-clocks';
const ACKNOWLEDGE = "this.transmit(from, { kind: 'acknowledge', time: this.time });";
const RELEASE = "this.transmitToAll({ kind: 'release', time: this.time });";
const contender = (was: string, now: string): Edit => ['contender.ts', was, now];

const RICART_AGRAWALA = [
  contender(
    'inside = false;',
    `inside = false; kept = []; words = {}; served = 0;
    blocks(stamp) { return this.queue.length > 0 && compare(this.queue[0], stamp) < 0; }
    answer(stamp, keeps) { const from = stamp.process; if (keeps) this.kept.push(stamp); else ${ACKNOWLEDGE} }`,
  ),
  contender('this.queue.push({ time, process: from });', 'const stamp = { time, process: from };'),
  contender(`${ACKNOWLEDGE}\n`, 'this.answer(stamp, this.blocks(stamp));'),
  contender("=== 'release'", "=== 'acknowledge'"),
  contender('this.removeFirstOf(from);', 'this.words[from] = (this.words[from] ?? 0) + 1;'),
  contender(
    RELEASE,
    'this.served++; for (const one of this.kept.splice(0)) this.answer(one, this.blocks(one));',
  ),
  contender('(this.heard.get(peer) ?? 0) <= first.time', '(this.words[peer] ?? 0) <= this.served'),
];
const DELAYED = [
  contender('inside = false;', 'inside = false; owed = [];'),
  contender(ACKNOWLEDGE, "if (this.owed.push(from) === 1) this.setTimer('word', 10);"),
  contender(
    'onAlarm(): void {',
    `onAlarm(name) { if (name === 'word') { for (const from of this.owed.splice(0)) ${ACKNOWLEDGE} return; }`,
  ),
];
const DOUBLING: Edit = [
  'endpoint.ts',
  'private waitingFor',
  `pauses = {};
  setTimer(to, ms) {
    const oldest = this.waitingFor(to)[0].number;
    const last = this.pauses[to];
    this.pauses[to] = { oldest, ms: last?.oldest === oldest ? 2 * last.ms : ms };
    super.setTimer(to, this.pauses[to].ms);
  } private waitingFor`,
];
/** A pause stays long until a text is confirmed without a retry, as in TCP. */
const LONG_UNTIL_A_CLEAN_TEXT: Edit = [
  'endpoint.ts',
  'private waitingFor',
  `pauses = {}; retried = {};
  setTimer(to, ms) {
    const oldest = this.waitingFor(to)[0].number;
    const last = this.pauses[to] ?? { ms };
    const isRetry = last.oldest === oldest;
    this.pauses[to] = { oldest, ms: isRetry ? 2 * last.ms : this.retried[to] ? last.ms : ms };
    this.retried[to] = isRetry;
    super.setTimer(to, this.pauses[to].ms);
  } private waitingFor`,
];
const LINKS_TO_PEERS_ONLY: Edit = [
  'endpoint.ts',
  'this.sentTo.set(to, number);',
  'if (!this.peers.includes(to)) return; this.sentTo.set(to, number);',
];
const sendsEntries = (condition: string): Edit => [
  'causal-process.ts',
  'this.transmitToAll({ vector, text });',
  `const news = Object.entries(vector).filter(([process, count]) => ${condition});
   this.transmitToAll({ vector: Object.fromEntries(news), text }); this.last = vector;`,
];

const BEAT = "this.time += 1; this.transmitToAll({ kind: 'acknowledge', time: this.time });";
const START_BEATS = "onStart() { this.setTimer('beat', 50); }";
/** Each process tells its time at intervals, and acknowledges nothing. */
const BEATING_CONTENDER = [
  contender(ACKNOWLEDGE, ''),
  contender(
    'override onAlarm(): void {',
    `${START_BEATS} onAlarm(name) { if (name === 'beat') { ${BEAT} this.onStart(); return; }`,
  ),
];
const beatingProcess = (more = ''): Edit[] => [
  ['total-process.ts', "this.transmitToAll({ kind: 'acknowledge', time: this.time });", ''],
  [
    'total-process.ts',
    'override onRequest',
    `${START_BEATS} onAlarm() { ${BEAT} this.onStart(); ${more} } onRequest`,
  ],
];

type Row = readonly [id: string, text: string, edits: readonly Edit[]];

test.each<Row>([
  ['B16', 'pauses that double', [DOUBLING]],
  ['B16', 'a pause that stays long for one more text', [LONG_UNTIL_A_CLEAN_TEXT]],
  [
    'B5',
    'acknowledgements that quote their text',
    [['endpoint.ts', "{ kind: 'ack', below: (", "{ kind: 'ack', text, below: ("]],
  ],
  ['B7', 'an endpoint without a link to itself', [LINKS_TO_PEERS_ONLY]],
  ['C12', 'acknowledgements in place of releases', RICART_AGRAWALA],
  ['C11', 'acknowledgements in place of releases', RICART_AGRAWALA],
  ['C11', 'delayed acknowledgements', DELAYED],
  ['C6', 'heartbeats in place of acknowledgements', BEATING_CONTENDER],
  ['E4', 'heartbeats in place of acknowledgements', beatingProcess()],
  ['C9', 'acknowledgements in place of releases', RICART_AGRAWALA],
  ['C9', 'delayed acknowledgements', DELAYED],
  ['C9', 'heartbeats in place of acknowledgements', BEATING_CONTENDER],
  ['E10', 'heartbeats in place of acknowledgements', beatingProcess()],
  ['E11', 'heartbeats in place of acknowledgements', beatingProcess()],
  ['D12', 'vectors of changed entries', [sendsEntries('count !== this.last?.[process]')]],
])('%s passes %s', async (id, _design, edits) => {
  expect(sentencesOf(await failuresWith(LAB, edits, id))).toEqual([]);
});

test.each<Row>([
  [
    'C11',
    'p1 had acknowledged request no. 2 of p3',
    [...RICART_AGRAWALA, contender('this.blocks(one)', 'this.queue[0]?.time < one.time')],
  ],
  [
    'C11',
    'p1 lacks the acknowledgement of p2',
    [...RICART_AGRAWALA, contender('this.blocks(one)', 'this.queue[0]?.time <= one.time')],
  ],
  [
    'C11',
    'why this one was never sent',
    [...DELAYED, contender(RELEASE, `${RELEASE} this.cancelTimer('word');`)],
  ],
  ['C2', 'no release for that', [contender("kind: 'release'", "kind: 'acknowledge'")]],
  [
    'D12',
    'counts 0 of the broadcasts of p3',
    [sendsEntries('process === this.id || !this.last?.[process]')],
  ],
  [
    'E4',
    'use no timeout',
    beatingProcess(`if (this.now() > 40_000) {
      for (const peer of this.peers) this.heard.set(peer, this.time);
      this.deliverWhatIsSettled();
    }`),
  ],
  [
    'E3',
    'carries the time of its own sending',
    [
      ['total-process.ts', "'acknowledge', time: this.time", "'acknowledge', time: message.time"],
      [
        'total-process.ts',
        'peer === process || (this.heard.get(peer) ?? 0) >',
        '(this.heard.get(peer) ?? 0) >=',
      ],
    ],
  ],
])('%s says: %s', async (id, says, edits) => {
  const [failure] = await failuresWith(LAB, edits, id);
  expect(failure?.text.replaceAll(/\s+/g, ' ')).toContain(says);
});
