// The first failure of a mistake in lab byzantine-agreement leads to its cause.

import { loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Edit, failuresWith, sentencesOf, testsOf } from './edited-reference.ts';

const LAB = 'byzantine-agreement';
const NORMAL = 'normal-case.ts';
const REPLY = 'this.reply(request.signer);';

const MISTAKES: readonly [name: string, id: string, Edit, sentence: string, advice: string][] = [
  [
    'the first number is 2, and a view change fills the gap',
    'C1',
    [NORMAL, '...this.accepted.keys()) + 1', '...this.accepted.keys(), this.view ? 0 : 1) + 1'],
    'the sequence number 2, and 1 is due',
    'from 1',
  ],
  [
    'nothing prepares in view 0',
    'C1',
    [NORMAL, 'if (prepares.length <', 'if (!view || prepares.length <'],
    'no answer in view 0',
    'Turn off the view timer',
  ],
  [
    'a replica takes f from all its peers',
    'C20',
    [NORMAL, '{ f } = this.group()', 'f = Math.floor(this.peers.length / 3)'],
    'so f is 1',
    'has the clients too',
  ],
  [
    'a client takes f from all its peers',
    'C20',
    ['client.ts', '< f + 1', '< Math.floor(this.peers.length / 3) + 1'],
    'c2 has replies of all replicas',
    'has the clients too',
  ],
  [
    'a miner asks for the block that has just come',
    'E5',
    ['miner.ts', 'hash: missing }', 'hash }'],
    'the very block that it had just got',
    'follow `parent` back',
  ],
  [
    'a miner answers every question with its tip',
    'E5',
    ['miner.ts', 'get(message.hash)', 'get(this.tip)'],
    'with another block',
    'the block of that hash',
  ],
  [
    'a miner announces its tip once',
    'E5',
    ['miner.ts', "block });\n    this.setTimer('announce', ANNOUNCE_MS);", 'block });'],
    'No miner has sent a block since',
    'A timer fires once',
  ],
  [
    'a replica does not count its own checkpoint',
    'D1',
    ['replica.ts', 'this.onCheckpoint(checkpoint);', ''],
    'also refuses a later pre-prepare',
    'Count your own checkpoint',
  ],
  [
    'a pre-prepare still waits after the water marks have moved',
    'D1',
    ['replica.ts', 'this.low !== low || ', ''],
    'accepts a later pre-prepare',
    'handle it again',
  ],
  [
    'a certificate is judged by the primary of view 0',
    'D5',
    ['proofs.ts', 'signer === prePrepare.signer', 'signer === primaryOf(0, group)'],
    'has sent no new-view',
    'the primary of its own view',
  ],
  [
    'a majority on every level needs more than half of all lieutenants',
    'A6',
    ['oral-general.ts', '> orders.length)', '> 6)'],
    'which gives attack',
    'a longer path has fewer votes',
  ],
  [
    'a retry sets the timer for the new-view again',
    'D10',
    [
      'replica.ts',
      'if (this.isChanging) return;',
      "if (this.isChanging) return this.awaitsNewView ? this.setTimer('view', this.timeoutMs) : undefined;",
    ],
    'has got no new-view',
    'neither stop it nor set it again',
  ],
  [
    'execution stops at a null request',
    'D5',
    [NORMAL, 'this.committed.has(', 'this.committed.get('],
    'has sent no reply',
    'Number 6 has the null request',
  ],
  [
    'a lieutenant passes on the commander’s order for every path',
    'A6',
    ['oral-general.ts', 'order: this.received(path)', 'order: this.received([COMMANDER])'],
    'passed on attack for the path',
    'along that very path',
  ],
  [
    'the rounds are too short',
    'A11',
    [
      'oral-general.ts',
      "this.round += 1;\n    this.setTimer('round', ROUND_MS);",
      "this.round += 1;\n    this.setTimer('round', 1);",
    ],
    'has not gone on through g2',
    'the depth is right',
  ],
  [
    'a lieutenant does not countersign',
    'B5',
    ['signing-general.ts', 'this.send(peer, relayed)', 'this.send(peer, message)'],
    'passed it on signed by [g1], where [g1, g2] is due',
    'the whole message',
  ],
  [
    'a lieutenant countersigns only the written order',
    'B5',
    ['signing-general.ts', 'inner: message', 'inner: layers[0]'],
    'where [g1, g4, g2] is due',
    'the whole message',
  ],
  [
    'a lieutenant stops passing on one round early',
    'B2',
    ['signing-general.ts', 'length > this.m()', 'length >= this.m()'],
    'has not passed it on to g3, although k is 1 and m is 1',
    'at most m',
  ],
  [
    'the first reply goes to a replica',
    'C1',
    [
      NORMAL,
      REPLY,
      "this.send('s2', sign({ kind: 'reply', view: 0, client: request.signer, ...this.service.last[request.signer] }));",
    ],
    'sent its reply for c1 to s2',
    'signer of the request',
  ],
  [
    'a replica replies only to a retry',
    'C1',
    [NORMAL, REPLY, ''],
    's1 sent no reply when it had the commits',
    'as soon as',
  ],
  [
    'every reply goes to c1',
    'C5',
    [NORMAL, 'this.send(client,', "this.send('c1',"],
    's2 sent its reply for c2 to c1',
    'signer of the request',
  ],
  [
    'the primary hashes only the text',
    'C1',
    [NORMAL, 'digestOf(request)', 'digestOf(request.text)'],
    's1 sent a pre-prepare',
    'whole signed request',
  ],
  [
    'the null request has no digest',
    'D5',
    ['replica.ts', 'digest: digestOf(request)', "digest: request ? digestOf(request) : ''"],
    's3 sent a new-view',
    'digestOf(null)',
  ],
  [
    'a backup hashes the pre-prepare',
    'C1',
    [
      NORMAL,
      "'prepare', view, sequence, digest",
      "'prepare', view, sequence, digest: digestOf(prePrepare)",
    ],
    'no such pre-prepare',
    'copy its view, sequence and digest',
  ],
  [
    'the primary sends a prepare',
    'C1',
    [
      NORMAL,
      'this.multicast(prePrepare);',
      "this.multicast(prePrepare); this.multicast(sign({ kind: 'prepare', view: 0, sequence, digest }));",
    ],
    'it is the primary',
    'Only backups',
  ],
  [
    'a reply names its replica as the client',
    'C1',
    [NORMAL, 'client, ...last', 'client: this.id, ...last'],
    'with the timestamp 1',
    'signer and the timestamp',
  ],
  [
    'a backup signs the request that it passes on',
    'C7',
    [NORMAL, 'this.primary(), request)', 'this.primary(), sign(request))'],
    'it is a replica',
    'unchanged',
  ],
  [
    'a backup refuses a pre-prepare with an executed request',
    'C5',
    [
      NORMAL,
      'if (this.accepted.has(sequence))',
      'if (this.accepted.has(sequence) || this.isExecuted(prePrepare.request))',
    ],
    'no prepare with sequence 3',
    'Only execution skips',
  ],
  [
    'a view-change claims the last executed number',
    'D4',
    ['replica.ts', 'sequence: this.low', 'sequence: this.executed'],
    'claims the stable checkpoint 5',
    'last stable checkpoint',
  ],
  [
    'a stable checkpoint discards view-changes',
    'D31',
    ['replica.ts', 'this.stable = proof;', 'this.stable = proof; this.viewChanges.clear();'],
    'before checkpoint 4 was stable',
    'discards no view-change',
  ],
  [
    'a replica that leaves its view discards early votes',
    'D7',
    ['replica.ts', 'this.votes.filter((vote) => vote.view >= view)', '[]'],
    'came before the new-view',
    'also when you leave your view',
  ],
  [
    'a replica takes only the text of a checkpoint',
    'D3',
    ['replica.ts', '= checkpoint.state;', '= { ...this.service, text: checkpoint.state.text };'],
    'each executed once',
    'whole state',
  ],
  [
    'a miner without a block lets its timer end',
    'E9',
    ['miner.ts', 'onTimer(): void {', 'onTimer(): void { if (this.tip === GENESIS) return;'],
    'has not sent m2 its tip',
    'Set the timer again',
  ],
  [
    'a proof has one signer twice',
    'D6',
    ['proofs.ts', 'new Set(signers).size', 'signers.length'],
    'a second one of',
    'Count the different signers',
  ],
  [
    'early pre-prepares go before O',
    'D7',
    ['replica.ts', 'this.isChanging = false;', 'this.isChanging = false; this.retryEarly();'],
    'has given that number',
    'Accept O before',
  ],
  [
    'a miner connects only one waiting child',
    'E9',
    ['miner.ts', 'this.add(next, child)', 'return this.add(next, child)'],
    'had to wait for an ancestor',
    'all blocks that wait',
  ],
  [
    'the confirmations leave out a block',
    'E5',
    ['miner.ts', 'depth + 1', 'Math.max(0, depth)'],
    'confirmations',
    'both included',
  ],
  [
    'g10 takes itself for the commander',
    'A11',
    ['oral-general.ts', 'this.id !== COMMANDER', '!this.id.startsWith(COMMANDER)'],
    'g2 has decided',
    'whole names',
  ],
  [
    'g10 seems to be on every path',
    'A11',
    ['oral-general.ts', '!path.includes(peer)', '!path.some((one) => peer.startsWith(one))'],
    'every lieutenant but g10',
    'whole names',
  ],
  [
    'a client takes the empty text for no request',
    'C15',
    ['client.ts', 'if (open === undefined) return;', 'if (!open?.text) return;'],
    'has sent no request',
    'empty text is falsy',
  ],
  [
    'a client compares the lengths of results',
    'C15',
    ['client.ts', 'result === reply.result', 'result.length === reply.result.length'],
    'has another result',
    'whole values',
  ],
  [
    'checkpoints are compared as text',
    'D3',
    [
      'replica.ts',
      'if (sequence <= this.low) return;',
      'if (String(sequence) <= String(this.low)) return;',
    ],
    'checkpoint 16 is stable',
    'as text',
  ],
  [
    'no prepare of s1 counts',
    'D5',
    [NORMAL, 'primaryOf(vote.view, this.group())', "'s1'"],
    'has sent no reply',
    's1 is a backup',
  ],
  [
    'certificates are sorted as text',
    'D26',
    ['proofs.ts', 'other.view - one.view', '(String(other.view) > String(one.view) ? 1 : -1)'],
    'prepared there in view 12',
    'numbers as numbers',
  ],
  [
    'a replica ignores a new-view that is far ahead',
    'D26',
    [
      'replica.ts',
      'if (newView.view < this.view ||',
      'if (newView.view > this.view + 5 || newView.view < this.view ||',
    ],
    'no prepare with view 9',
    'however far ahead',
  ],
  [
    'a stable checkpoint discards the certificates above it',
    'D26',
    ['replica.ts', 'this.stable = proof;', 'this.stable = proof; this.prepared.clear();'],
    'without the certificate for number 9',
    'Keep the latest certificate',
  ],
  [
    'a replica needs the commits of all replicas',
    'C9',
    [NORMAL, 'commits.length < 2 * f + 1', 'commits.length < 3 * f + 1'],
    'and has sent no reply for it',
    '2f + 1 matching ones suffice',
  ],
  [
    'a backup accepts a pre-prepare at its low water mark',
    'D1',
    [NORMAL, 'view < this.view || sequence <= this.low', 'view < this.view || sequence < this.low'],
    'voted for another request',
    'h included',
  ],
  [
    'the empty coin has no receipt',
    'E12',
    ['miner.ts', '=> payment?.coin === coin', '=> coin && payment?.coin === coin'],
    'went to null',
    'empty text is falsy',
  ],
  [
    'a lieutenant takes no majority of a longer path',
    'A2',
    ['oral-general.ts', 'this.obtain([...path, other])', 'this.received([...path, other])'],
    'must count',
    'not the order that g8 sent',
  ],
  [
    'a missing order is no vote',
    'A10',
    [
      'oral-general.ts',
      'this.outside(path).map((other) => this.obtain',
      'this.outside(path).filter((other) => this.heard.has([...path, other].join())).map((other) => this.obtain',
    ],
    'must count',
    'No order is late',
  ],
  [
    'a lieutenant decides one round early',
    'B5',
    ['signing-general.ts', '(this.m() + 1) * ROUND_MS', 'this.m() * ROUND_MS'],
    'decided before',
    'Decide only after round m + 1',
  ],
  [
    'a lieutenant drops an order with m + 1 signatures',
    'B2',
    [
      'signing-general.ts',
      'if (this.orders.has(order))',
      'if (this.orders.has(order) || signers.length > this.m())',
    ],
    'second order',
    'although you do not pass it on',
  ],
  [
    'a lieutenant leaves out g10',
    'B9',
    [
      'signing-general.ts',
      '!signers.includes(peer)',
      '!signers.some((one) => peer.startsWith(one))',
    ],
    'but not to g10',
    'whole names',
  ],
  [
    'a client responds to its newest request',
    'C7',
    ['client.ts', 'this.respond(open.id', 'this.respond(this.queue.at(-1).id'],
    'has sent a request for "a"',
    'the id of the request',
  ],
  [
    'a number waits for lower ones to prepare',
    'C3',
    [
      NORMAL,
      'if (prepares.length < 2 * f)',
      'if (prepares.length < 2 * f || (this.accepted.has(sequence - 1) && !this.prepared.has(sequence - 1)))',
    ],
    'Number 1 has not prepared',
    'on its own',
  ],
  [
    'a replica joins others one view at a time',
    'D5',
    [
      'replica.ts',
      'this.askForView(Math.min(...ahead))',
      'this.isChanging ? undefined : this.askForView(this.view + 1)',
    ],
    'no new-view',
    'nobody else wants',
  ],
  [
    'only the first view-change of a replica counts',
    'D9',
    [
      'replica.ts',
      'viewChange.view <= (this.viewChanges.get(viewChange.signer)?.view ?? 0)',
      'this.viewChanges.has(viewChange.signer) && viewChange.view < 7',
    ],
    'have gone on',
    'although you have an earlier one',
  ],
  [
    'accepted pre-prepares outlast their view',
    'D7',
    ['replica.ts', 'this.accepted.clear();', ''],
    'no commit',
    'only in its own view',
  ],
  [
    'waiting requests are told apart by timestamp',
    'D8',
    [
      NORMAL,
      'timestamp > (this.waiting.get(client)?.timestamp ?? 0)',
      '[...this.waiting.values()].every((one) => one.timestamp !== timestamp)',
    ],
    'still waits',
    'by their clients',
  ],
  [
    'the timer of a new-view gets a point in time',
    'D18',
    [
      'replica.ts',
      "= true;\n    this.setTimer('view', ",
      "= true;\n    this.setTimer('view', this.now() + ",
    ],
    'at 10000 ms',
    'not a point in time',
  ],
  [
    'an old early message ends the loop over the others',
    'D24',
    [
      'replica.ts',
      'this.early.splice(0)) this',
      'this.early.splice(0)) if (prePrepare.view < this.view) break; else this',
    ],
    'between two of view 1',
    'go on with the next',
  ],
  [
    'an early message below the checkpoint ends the loop over the others',
    'D14',
    [
      'replica.ts',
      'this.early.splice(0)) this',
      'this.early.splice(0)) if (prePrepare.sequence <= this.low) break; else this',
    ],
    '9, 13 and 10',
    'go on with the next',
  ],
  [
    'an invalid block keeps its parent from being the tip',
    'E3',
    [
      'miner.ts',
      'if (total > (',
      'if (![...this.blocks.values()].some((one) => one.parent === hash && this.isSpent(one.payment, hash)) && total > (',
    ],
    'An invalid block had waited',
    'only its own branch',
  ],
  [
    'a miner mines a spent coin',
    'E2',
    ['miner.ts', 'this.isSpent(wanted, this.tip) ? null : wanted', 'wanted'],
    'has spent that coin',
    'back to GENESIS',
  ],
  [
    'a miner answers get-block with silence',
    'E5',
    ['miner.ts', "this.send(from, { kind: 'block', block })", 'return'],
    'and has not got it',
    'Answer get-block',
  ],
  [
    'the timer of the announcement gets a point in time',
    'E11',
    [
      'miner.ts',
      "block });\n    this.setTimer('announce', ",
      "block });\n    this.setTimer('announce', this.now() + ",
    ],
    'has not announced',
    'pauses of m1 have grown',
  ],
  [
    'the proof of the first stable checkpoint stays',
    'D14',
    ['replica.ts', 'this.stable = proof;', 'if (this.low === 0) this.stable = proof;'],
    'claims the stable checkpoint 8',
    'messages that made it stable',
  ],
  [
    'a lieutenant goes on deciding',
    'A1',
    ['oral-general.ts', "this.output('obeys',", "this.setTimer('round', 1); this.output('obeys',"],
    'decided twice, first in #',
    'Later messages and timers',
  ],
  [
    'a replica forgets the view-changes for later views when it leaves its view',
    'D9',
    [
      'replica.ts',
      'this.accepted.clear();',
      'this.accepted.clear(); for (const [by, one] of this.viewChanges) if (one.view > view) this.viewChanges.delete(by);',
    ],
    'has not asked for view 2',
    'Keep the view-changes for later views',
  ],
  [
    'a miner looks for a gap only right behind the block',
    'E5',
    [
      'miner.ts',
      'this.chainOf(hash).at(-1)?.parent ?? GENESIS',
      'this.blocks.has(message.block.parent) ? GENESIS : message.block.parent',
    ],
    'after the network healed',
    'behind blocks that you have',
  ],
  [
    'a miner asks only behind a block with as much work as its tip',
    'E9',
    [
      'miner.ts',
      'missing !== GENESIS',
      'missing !== GENESIS && message.block.work >= (this.blocks.get(this.tip)?.work ?? 0)',
    ],
    'That block has the work 1',
    'Ask for every gap',
  ],
  [
    'a multicast leaves out the primary',
    'C1',
    [
      NORMAL,
      'this.multicast(vote);',
      "for (const to of groupOf(this.peers).replicas) if (to !== 's1') this.send(to, vote);",
    ],
    's2 sent none to s1',
    'the primary too',
  ],
  [
    'f + 1 prepares suffice',
    'C3',
    [NORMAL, 'prepares.length < 2 * f', 'prepares.length < f + 1'],
    'no false prepare',
    '2f = 4',
  ],
  [
    'the votes of all numbers share a set',
    'C3',
    [NORMAL, 'matches(vote, prePrepare)', 'matches({ ...vote, sequence }, prePrepare)'],
    'is for another number',
    'each sequence number apart',
  ],
  [
    'a commit before its pre-prepare is dropped',
    'C4',
    [
      NORMAL,
      'onVote(vote: Prepare | Commit): void {',
      "$& if (vote.kind === 'commit' && !this.accepted.has(vote.sequence)) return;",
    ],
    'came before the pre-prepare',
    'no pre-prepare yet',
  ],
  [
    'the primary does not repeat its reply',
    'C7',
    [
      NORMAL,
      'return this.reply(client);',
      'return this.id === this.primary() ? undefined : this.reply(client);',
    ],
    'has not repeated that reply',
    'The primary repeats',
  ],
  [
    'a lieutenant accepts only one order',
    'B2',
    ['signing-general.ts', 'if (this.orders.has(order))', 'if (this.orders.size > 0)'],
    'as its second order, and has not passed it on',
    'the same sender',
  ],
  [
    'the attacker has to overtake',
    'E7',
    ['catch-up.ts', 'q / p, z - k)', 'q / p, z - k + 1)'],
    'catchUpChance(0.1, 1)',
    '(q / p)^1 = 0.111111',
  ],
  [
    'a small chance is rounded to 0',
    'E7',
    [
      'catch-up.ts',
      'export function catchUpChance(',
      'export const catchUpChance = (q: number, z: number) => exact(q, z) < 1e-7 ? 0 : exact(q, z);\nfunction exact(',
    ],
    'is 0; the exact chance',
    'Do not round',
  ],
  [
    'the timer of a request does not grow',
    'D11',
    [
      'replica.ts',
      "else this.setTimer('view', this.timeoutMs)",
      "else this.setTimer('view', VIEW_TIMEOUT_MS)",
    ],
    'has given up nine views',
    'use it for both timers',
  ],
  [
    'a client responds with the first result that it got',
    'C6',
    ['client.ts', 'result: reply.result }', 'result: [...this.replies.values()][0].result }'],
    'does have f + 1 replies with the result "aa"',
    'the result on which f + 1 replicas agree',
  ],
  [
    'a certificate must be of the last view',
    'D5',
    [
      'proofs.ts',
      'isValidCertificate(one, group),',
      'isValidCertificate(one, group) && one.prePrepare.view === viewChange.view - 1,',
    ],
    'a valid certificate of view 0',
    'any earlier view',
  ],
  [
    'a backup looks for its own view-change in the new-view',
    'D6',
    [
      'replica.ts',
      '!isValidNewView(',
      '!newView.viewChanges.some(({ signer }) => signer === this.id) || !isValidNewView(',
    ],
    'if the new-view has its own view-change',
    'Yours need not be among them',
  ],
  [
    'a backup enters only a view that it has asked for',
    'D6',
    ['replica.ts', 'newView.view < this.view', 'newView.view !== this.view'],
    'if the view-changes of s1 and s2 come first',
    'also if you have not asked for it',
  ],
  [
    'a view-change has the first certificate of a number',
    'D7',
    [
      NORMAL,
      'this.prepared.set(sequence, { prePrepare, prepares });',
      'if (!this.prepared.has(sequence)) this.prepared.set(sequence, { prePrepare, prepares });',
    ],
    'still has the certificate of view 0',
    'also if the request is the same',
  ],
  [
    'the prepares of a certificate may have a later view',
    'D5',
    [
      'proofs.ts',
      'matches(one, prePrepare)',
      'matches({ ...one, view: prePrepare.view }, prePrepare)',
    ],
    'had to leave out the view-change of s4',
    'each with the view, the sequence and the digest',
  ],
  [
    'the proof of an earlier checkpoint counts for a later one',
    'D5',
    ['proofs.ts', 'one.sequence === sequence))', 'one.sequence <= sequence))'],
    'had to leave out the view-change of s4',
    'the `sequence` of the view-change',
  ],
  [
    'only the view-changes with the highest checkpoint count for O',
    'D5',
    [
      'proofs.ts',
      'latestFirst = viewChanges',
      'latestFirst = viewChanges.filter((one) => viewChanges.every((it) => it.sequence <= one.sequence))',
    ],
    'O lacks a certificate of s1',
    'also from those with a lower checkpoint',
  ],
  [
    'the prepare of the new primary does not count in a certificate',
    'D6',
    [
      'proofs.ts',
      'isValidCertificate(one, group),',
      'isValidCertificate(one, group) && one.prepares.every((it) => it.signer !== primaryOf(viewChange.view, group)),',
    ],
    'in place of that of s2',
    'it was a backup in view 0',
  ],
  [
    'a backup refuses a second number for a request in a later view',
    'D20',
    [
      NORMAL,
      'this.accepted.has(sequence)',
      '(this.accepted.has(sequence) || (this.view > 0 && this.accepted.values().some((one) => one.digest === prePrepare.digest)))',
    ],
    'number 5, which has the same request',
    'Only execution skips a repeated request',
  ],
  [
    'a backup passes requests on to the primary of view 1 in all later views',
    'D29',
    [NORMAL, 'this.send(this.primary(), request)', "this.send(this.view ? 's2' : 's1', request)"],
    'in view 3, whose primary is s4',
    'the primary of your present view',
  ],
];

describe('the reports of lab byzantine-agreement', () => {
  it.each(MISTAKES)('%s', async (_name, id, edit, sentence, advice) => {
    const [failure] = await failuresWith(LAB, [edit], id);
    expect(failure?.violation.sentence).toContain(sentence);
    expect(failure?.advice).toContain(advice);
  });

  it('the key of a path is sorted, and its first order stays', async () => {
    const key = 'path.toSorted().join()';
    const edits: Edit[] = [
      [
        'oral-general.ts',
        'set(path.join(), order)',
        `set(${key}, this.heard.get(${key}) ?? order)`,
      ],
      ['oral-general.ts', 'get(path.join())', `get(${key})`],
    ];
    const [failure] = await failuresWith(LAB, edits, 'A6');
    expect(failure?.advice).toContain('look at your keys');
  });

  it('a late checkpoint takes the place of a later one', async () => {
    const edits: Edit[] = [
      ['replica.ts', 'if (sequence <= this.low) return;', ''],
      ['replica.ts', ' || checkpoint.sequence <= this.low', ''],
    ];
    const [failure] = await failuresWith(LAB, edits, 'D3');
    expect(failure?.advice).toContain('A late checkpoint');
  });

  it('a backup does not verify the members of O', async () => {
    const edits: Edit[] = [
      ['proofs.ts', ' && isValidPrePrepare(one, group)', ''],
      [NORMAL, 'if (!isValidPrePrepare(', 'if (view === 0 && !isValidPrePrepare('],
    ];
    const [failure] = await failuresWith(LAB, edits, 'D6');
    expect(failure?.violation.sentence).toContain('in the O of a new-view');
  });

  it('a replica may ignore messages that another replica passes on', async () => {
    const edit: Edit = [
      'replica.ts',
      '!verify(message)',
      "!verify(message) || (message.kind !== 'request' && from !== message.signer)",
    ];
    expect(sentencesOf(await failuresWith(LAB, [edit], 'C12 D20 D21'))).toEqual([]);
  });

  it('a replica may keep one vote of each signer for a view and number', async () => {
    const edit: Edit = [
      NORMAL,
      'matches(one, vote)',
      'one.view === vote.view && one.sequence === vote.sequence',
    ];
    expect(sentencesOf(await failuresWith(LAB, [edit], 'C3 C4 C8'))).toEqual([]);
  });
});

it.each([
  ["this.setTimer('announce', 0);", []],
  ['', ['m1 did not send its new block to both other miners at once']],
])('E1 judges a miner that runs "%s" in place of its broadcast', async (code, sentences) => {
  const was = "this.broadcast({ kind: 'block', block });\n    return";
  const failures = await failuresWith(
    'byzantine-agreement',
    [['miner.ts', was, `${code} return`]],
    'E1',
  );
  expect(failures.map(({ violation }) => violation.sentence)).toEqual(sentences);
});

it.each([
  ['D32', 'early-pre-prepare-not-checked', /each of its pre-prepares.*one is signed by s4/],
  ['D36', 'new-view-turns-state-back', /only if you have not executed its number/],
  ['B8', 'forged-chain-blocks-true', /An earlier message.*signature of g2 is invalid/],
  ['C12', 'forged-vote-blocks-true', /before you note a message as seen/],
  ['D20', 'states-compared-as-json', /not with JSON.stringify/],
  ['D21', 'view-change-counts-for-sender', /new-view.*second one of s1.*whoever has sent it/],
  ['D21', 'checkpoint-counts-for-sender', /view-change.*second one of s1/],
  ['D22', 'null-certificate-not-sent', /for a null request/],
  ['A12', 'path-key-without-separator', /the path \["", g1\].*separator/],
  ['D20', 'same-text-keeps-state', /go on from all of it/],
  ['E12', 'empty-coin-spent-twice', /two payments of the coin "".*falsy/],
  ['C12', 'copy-takes-a-number', /the number 2 to a copy.*among your pre-prepares/],
  ['D24', 'commit-dropped-between-views', /commits of s1 and s4.*while s3 waited for the new-view/],
  ['D25', 'repeated-reply-resets-timeout', /not when you repeat a reply/],
  ['E3', 'coins-of-own-chain', /two chains spends the coin "gold" once.*its own ancestors only/],
  ['E12', 'own-name-is-known', /names m1 as its miner/],
  ['B9', 'only-neighbours-compared', /g5 has signed twice/],
  ['D31', 'distant-view-change-refused', /however far its checkpoint is below yours/],
  ['E3', 'own-name-needs-no-proof', /without a proof.*names you as its miner/],
  ['C15', 'reply-counts-for-sender', /again from s4.*not for `from`/],
])('%s leads to the cause of the mutant %s', async (id, mutant, said) => {
  const labDir = join(import.meta.dirname, '../../labs/byzantine-agreement');
  const subject = await loadSubject({ labDir, source: { mutant } });
  const tests = (await testsOf('byzantine-agreement')).filter((one) => one.id === id);
  const failure = (await runTests({ tests, subject }))[0]?.failure;
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});
