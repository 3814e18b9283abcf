// Mistakes that fail a test of paxos whose guide is about something else. The report has to name the real cause.

import { expect, test } from 'vitest';
import { type Edit, failuresWith } from './edited-reference.ts';

const HEEDS_LEARN: Edit = [
  'proposer.ts',
  "if (message.kind === 'Refused')",
  "if (message.kind === 'Learn') this.learn(message.value); else $&",
];

const learnBefore = (text: string, value: string, condition = 'true'): Edit => [
  'proposer.ts',
  text,
  `if (${condition}) for (const to of proposersOf(this.peers)) this.send(to, { kind: 'Learn', value: ${value} }); $&`,
];

const TAKES_ANY_REPLY: Edit = ['client.ts', 'message.number !== this.number', 'false'];

/** A leader answers again when it skips a copy in the log. That is allowed. */
const ANSWERS_EACH_COPY: Edit = [
  'log-learner.ts',
  '?? 0)) return;',
  '?? 0)) return this.onApplied(request, this.latest.get(client).result);',
];

test.each<[string, string, Edit[], RegExp, RegExp]>([
  [
    'A14',
    'a shared ballot',
    [['proposer.ts', '+ proposers.indexOf(this.id)', '']],
    /had begun that ballot/,
    /^No two proposers/,
  ],
  [
    'A14',
    'a Learn with the own value',
    [
      HEEDS_LEARN,
      learnBefore(
        'if (this.isQuorum(this.acceptances.size))',
        'this.wish',
        'this.isQuorum(this.acceptances.size)',
      ),
    ],
    /sent Learn with '\w+' at #\d+, and no majority/,
    /^Send Learn only/,
  ],
  [
    'A23',
    'a Learn with a value that a promise names',
    [HEEDS_LEARN, learnBefore('this.value = highest?.value', 'highest.value', 'highest')],
    /sent Learn with '\w+' at #\d+, and no majority/,
    /^Send Learn only/,
  ],
  [
    'B12',
    'a client that takes any reply',
    [TAKES_ANY_REPLY],
    /c\d answered '.*' at #\d+, and/,
    /only the reply with that number/,
  ],
  [
    'B13',
    'a promise that leaves out applied slots',
    [['log-acceptor.ts', 'slot >= first', 'slot > this.applied']],
    /accepted .* at #\d+/,
    /a promise names each vote/,
  ],
  [
    'B30',
    'a leader that leaves out its own votes',
    [['replica.ts', 'set(from, accepted)', 'set(from, from === this.id ? [] : accepted)']],
    /has passed over its own vote/,
    /^A candidate that counts its own promise/,
  ],
  [
    'B78',
    'a get that trusts replies which came just before it',
    [
      ['replica.ts', 'this.has.set(from,', 'if (from !== this.id) this.heardAtMs = this.now(); $&'],
      [
        'replica.ts',
        '} else if (!this.isUnderWay(request)) {',
        `} else if (request.command.kind === 'get' && this.proposals.size === 0 && this.now() - this.heardAtMs < 50) {
          this.tell(client, { kind: 'reply', number, result: this.perform(request.command) });
        $&`,
      ],
    ],
    /had sent before that write/,
    /sent after the get came/,
  ],
  [
    'B88',
    'a client that takes any reply',
    [TAKES_ANY_REPLY, ANSWERS_EACH_COPY],
    /before any replica had applied it/,
    /only the reply with the number/,
  ],
  [
    'B18',
    'a promise that begins one slot too late',
    [['log-acceptor.ts', 'slot >= first', 'slot > first']],
    /It took the lead at #\d+, and passed over that vote/,
    /^A promise names each vote.*that slot too/,
  ],
  [
    'B81',
    'a restart that drops the votes below the promise',
    [['log-acceptor.ts', 'accepted !== undefined', 'accepted?.ballot >= this.promised']],
    /crashed at #\d+.*since that vote/,
    /also one of a ballot below your promise/,
  ],
  [
    'A2',
    'a promise that names a vote with the promised ballot',
    [
      [
        'acceptor.ts',
        "'Promised', ballot, accepted }",
        "'Promised', ballot, accepted: accepted && { ...accepted, ballot } }",
      ],
    ],
    /nobody proposed that/,
    /^Keep the ballot and the value/,
  ],
  [
    'A5',
    'a proposal that is loaded as the chosen value',
    [
      ['proposer.ts', "this.sendAll({ kind: 'Accept'", "save(this.disk, 'value', this.value); $&"],
      ['proposer.ts', 'onStart(): void {', "$& this.chosen = load(this.disk, 'value') ?? null;"],
    ],
    /proposed that value at #\d+, and crashed/,
    /^A value that you have proposed need not be chosen/,
  ],
  [
    'B68',
    'half of the replicas for a majority',
    [['replica.ts', 'majority(this.replicas().length)', 'majority(this.replicas().length - 1)']],
    /for chosen at #\d+\. That needs 3 of 4 votes/,
    /^Count the votes of each slot/,
  ],
])('%s names %s', async (id, _, edits, sentence, advice) => {
  const [failure] = await failuresWith('paxos', edits, id);
  expect(failure?.violation.sentence).toMatch(sentence);
  expect(failure?.advice).toMatch(advice);
});
