import { loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { type Edit, failuresWith, findingWith, testsOf } from './edited-reference.ts';

const MISTAKES: readonly (readonly [name: string, id: string, said: RegExp, ...edits: Edit[]])[] = [
  [
    'a leaver that sends no hints',
    'G2',
    /stood in for n1.*also after a leave/,
    [
      'member.ts',
      'if (this.membersNow().includes(keeper)) this.store(keeper, key, versions, HINT);',
      'if (!this.isMember() && this.membersNow().includes(keeper)) continue; $&',
    ],
  ],
  [
    'a comparison in which only the owner gives',
    'G4',
    /n1 keeps nothing of it.*not only its owner/,
    [
      'member.ts',
      '// A key may be `constructor`, which',
      'if (preferences.listFor(key, 1)[0] !== this.id) continue;\n$&',
    ],
  ],
  [
    'a hint that is not confirmed',
    'G1',
    /got "one" from .* and sent nothing back/,
    [
      'member.ts',
      "this.send(from, { kind: 'stored'",
      "if (purpose !== HINT) this.send(from, { kind: 'stored'",
    ],
  ],
  [
    'a coordinator that overwrites its own copy',
    'F10',
    /Its own copy lacks "v1".*a write that you coordinate yourself/,
    [
      'member.ts',
      "    if (kind === 'put' && keeper === this.id) this.keep(key, versions);",
      "    if (kind === 'put' && keeper === this.id) this.kept.set(key, versions);",
    ],
  ],
  [
    'a read that returns replaced values',
    'F5',
    /values that these writes had replaced.*lost its past/,
    ['member.ts', 'past: request.context', 'past: []'],
  ],
  [
    'a repair with only one version',
    'F5',
    /got "w-k\d+" in #\d+, but no message with "v-k\d+".*all versions that stand/,
    ['member.ts', 'this.compareWithSomebody();', ''],
    ['member.ts', 'key, standing, REPAIR', 'key, standing.slice(-1), REPAIR'],
  ],
  [
    'a repair that is sent only to empty keepers',
    'F5',
    /No message with one of these values has reached.*Compare each answer/,
    ['member.ts', 'this.compareWithSomebody();', ''],
    ['member.ts', 'isSame(reconcile(versions), standing)', 'versions.length > 0'],
  ],
  [
    'a keeper that ignores a repair',
    'F5',
    /A message with "v-k\d+" reached.*look at its receiver/,
    ['member.ts', 'this.compareWithSomebody();', ''],
    [
      'member.ts',
      'if (keeper === this.id) this.keep(key, versions);',
      'if (purpose === REPAIR) return; $&',
    ],
  ],
  [
    'a hint that arrives after its keeper has left',
    'G8',
    /n2 still holds the hint for n3.*by a timer/,
    [
      'member.ts',
      'this.handovers.clear();\n    this.settle();',
      'this.handovers.clear();\n    this.settle(true);',
    ],
    ['member.ts', 'private settle(): void {', 'private settle(isNews = false): void {'],
    [
      'member.ts',
      'for (const [keeper, forKeeper] of this.hints) {\n      for',
      'for (const [keeper, forKeeper] of this.hints) {\n      if (!isNews && !this.membersNow().includes(keeper)) continue;\n      for',
    ],
  ],
  [
    'a member that confirms a key and drops it',
    'E7',
    /keep the key, even if your ring names another owner/,
    [
      'member.ts',
      'if (keeper === this.id) this.keep(key, versions);',
      'if (keeper === this.id) { if (!this.isMember() || this.preferences().listFor(key, this.copies).includes(this.id)) this.keep(key, versions); }',
    ],
  ],
  [
    'a jump that gets a sign',
    'C3',
    /bucket is negative.*Math\.floor/,
    ['jump.ts', 'next = Math.floor(', 'next = ~~('],
  ],
  [
    'a comparison that brings no past',
    'G4',
    /stand beside it now\. Send each version with its past/,
    [
      'member.ts',
      'this.store(asker, key, versions, REPAIR)',
      'this.store(asker, key, versions.map((one) => ({ ...one, past: [] })), REPAIR)',
    ],
  ],
  [
    'a comparison that brings one of two values',
    'G4',
    /every version of a key/,
    [
      'member.ts',
      'this.store(asker, key, versions, REPAIR)',
      'this.store(asker, key, versions.slice(-1), REPAIR)',
    ],
  ],
  [
    'hints that wait for a request',
    'G12',
    /a request waits at n1.*must not hold up other work/,
    ['member.ts', 'this.store(keeper, key, versions, HINT)', 'this.coordinated.size === 0 && $&'],
  ],
  [
    'a hint that is not sent',
    'G1',
    /has not sent "one" in the last/,
    ['member.ts', 'this.store(keeper, key, versions, HINT)', 'continue'],
  ],
  [
    'a leaver that ignores confirmations',
    'E4',
    /has replied.* n3 keeps sending.*does not make n3 delete/,
    [
      'member.ts',
      'if (handover?.purpose !== purpose) return;',
      'if (handover?.purpose !== purpose || !this.isMember()) return;',
    ],
  ],
  [
    'a former member that confirms a key and drops it',
    'E4',
    /reached n3 .* So n3 did not keep the value, or deleted it later/,
    [
      'member.ts',
      'if (keeper === this.id) this.keep(key, versions);',
      'if (keeper === this.id) this.isMember() && this.keep(key, versions);',
    ],
  ],
  [
    'a write that a change of the members drops',
    'E10',
    /until the partition ended.*do not drop it in onMembers/,
    ['member.ts', 'this.askAnew();', 'this.coordinated.clear();'],
  ],
  [
    'a leave without keys that waits for a confirmation',
    'E4',
    /nothing to hand over.*when it begins/,
    ['member.ts', 'this.finishLeaving();\n    this.setTimer(SETTLE', 'this.setTimer(SETTLE'],
  ],
  [
    'a leave that is not ended by its last hint',
    'G7',
    /has sent no value since.*after each confirmation/,
    [
      'member.ts',
      '=== 0) this.hints.delete(keeper);\n    this.finishLeaving();',
      '=== 0) this.hints.delete(keeper);',
    ],
    ['member.ts', 'this.finishLeaving();\n    this.setTimer', 'this.setTimer'],
  ],
  [
    'a repeated write that gets no reply',
    'E6',
    /sent nothing back.*also if/,
    [
      'member.ts',
      'const { key, versions, keeper, purpose } = message;',
      'const { key, versions, keeper, purpose } = message; if (!purpose.startsWith(HANDOVER) && hasAll(this.allOf(key).map(({ dot }) => dot), versions)) return;',
    ],
  ],
  [
    'a read that waits for a value',
    'E1',
    /nobody wrote k2/,
    [
      'member.ts',
      'if (!request.isAnswered) {',
      'if (!request.isAnswered && standing.length > 0) {',
    ],
  ],
  [
    'a read that stand-ins answer',
    'E12',
    /none of its messages had reached an owner/,
    ['member.ts', 'if (request.sloppy && request.tries > 0) {', 'if (request.tries > 0) {'],
  ],
  [
    'an owner that does not keep a write',
    'E2',
    /got a message with the value "v-k\d+" in #\d+, and does not have it now/,
    ['member.ts', 'if (keeper === this.id) this.keep(key, versions);', 'if (keeper === this.id);'],
  ],
  [
    'a store on another ring',
    'E2',
    /does not have it now.*check your ring/,
    ['preference.ts', 'placeOf(key, bits)', 'placeOf(key, 32)'],
  ],
  [
    'a handover that waits for more keepers than there are',
    'F8',
    /fewer than `copies`/,
    [
      'member.ts',
      '!keepers.every((one) => handover.confirmed.has(one))',
      'handover.confirmed.size < this.copies',
    ],
  ],
  [
    'a leave that is forgotten when the members change',
    'F8',
    /has deleted k1, its only key.*Keep the id of a leave/,
    [
      'member.ts',
      'this.handovers.clear();',
      'if (this.handovers.size > 0) this.leaving = null; this.handovers.clear();',
    ],
  ],
  [
    'a leave that is refused when the members change',
    'F8',
    /said refused.*A leave waits for its handovers/,
    [
      'member.ts',
      'this.handovers.clear();',
      "if (this.leaving !== null && this.handovers.size > 0) { this.respond(this.leaving, { kind: 'refused' }); this.leaving = null; } this.handovers.clear();",
    ],
  ],
  [
    'a key that is dropped when the members change',
    'F8',
    /It has deleted k12\W+Delete a key only when/,
    [
      'member.ts',
      'this.handovers.clear();',
      'for (const key of this.handovers.keys()) this.kept.delete(key); this.handovers.clear();',
    ],
  ],
  [
    'a keeper that does not confirm a key that it has',
    'F8',
    /n2 got "one" from n3 .* and sent nothing back/,
    [
      'member.ts',
      'if (keeper === this.id) this.keep(key, versions);',
      'if (purpose.startsWith(HANDOVER) && this.kept.has(key)) return; if (keeper === this.id) this.keep(key, versions);',
    ],
  ],
  [
    'a handover that waits for too many keepers, beside comparisons without a reply',
    'F8',
    /got a reply from each keeper.*a small ring has fewer/,
    [
      'member.ts',
      '!keepers.every((one) => handover.confirmed.has(one))',
      'handover.confirmed.size < this.copies',
    ],
    [
      'member.ts',
      'this.compareWithSomebody();',
      "this.send(FOUNDER, { kind: 'show', all: [...this.kept] });",
    ],
  ],
  [
    'a leaving node that ignores confirmations',
    'F8',
    /no message was lost.*although it is no member/,
    [
      'member.ts',
      'const { kind } = message;',
      'const { kind } = message; if (!this.isMember()) return;',
    ],
  ],
  [
    'a leaving node that sends nothing',
    'F8',
    /has not sent "one" to n1 since it was asked to leave/,
    [
      'member.ts',
      'if (keepers.includes(this.id)) continue;',
      'if (keepers.includes(this.id) || !this.isMember()) continue;',
    ],
  ],
  [
    'a timer that stops at a leave',
    'F8',
    /did not arrive.*Keep that timer running/,
    [
      'member.ts',
      'this.setTimer(SETTLE, SETTLE_EVERY_MS);',
      'if (this.isMember()) this.setTimer(SETTLE, SETTLE_EVERY_MS); else this.cancelTimer(SETTLE);',
    ],
  ],
  [
    'a handover that is ignored beside an old copy',
    'F8',
    /n1 got "two" in #\d+, and does not have it/,
    [
      'member.ts',
      'if (keeper === this.id) this.keep(key, versions);',
      'if (purpose.startsWith(HANDOVER) && this.kept.has(key)); else if (keeper === this.id) this.keep(key, versions);',
    ],
    ['member.ts', 'this.compareWithSomebody();', ''],
  ],
  [
    'a write without its past, in a test of handovers',
    'F8',
    /First make F2 pass.*the handover is not the cause/,
    ['member.ts', 'past: request.context', 'past: []'],
  ],
  [
    'a join whose number of copies is forgotten',
    'F1',
    /has not sent the value to .*take that number from the join/,
    ['member.ts', 'this.copies = request.copies;', ''],
  ],
  [
    'a write that is never sent',
    'E2',
    /^no node has sent the value "v-k\d+" to n\d/,
    ['member.ts', "? { kind: 'store', key, versions,", "? { kind: 'store', key, versions: [],"],
  ],
  [
    'a request that replaces another of its key',
    'F9',
    /has answered the get, and not the put.*same key/,
    [
      'member.ts',
      'this.coordinated.set(name,',
      'this.coordinated.clear(); this.coordinated.set(name,',
    ],
  ],
  [
    'a quorum that is too large',
    'F10',
    /needs no other member/,
    ['member.ts', 'size < request.needed', 'size < this.copies'],
  ],
  [
    'a stand-in that makes no hint',
    'G1',
    /may count itself only if it stands in/,
    ['member.ts', 'this.hints.set(keeper, forKeeper);', ''],
  ],
  [
    'a keeper that ignores a hint of a key that it has',
    'G2',
    /got a message with the value "\w+" in #\d+.*reconcile/,
    [
      'member.ts',
      'const after = reconcile([...before, ...versions]);',
      'const after = before.length > 0 ? before : versions;',
    ],
  ],
  [
    'a node that is no member and stays silent',
    'E2',
    /n4 is no member.*with refused at once/,
    ['member.ts', "else this.respond(id, { kind: 'refused' });", ''],
  ],
  [
    'a bound that is computed in fractions',
    'D2',
    /Multiply first and divide once/,
    [
      'bounded.ts',
      '(keys.length * percent) / (100 * membership.members.length)',
      '(keys.length / membership.members.length) * (percent / 100)',
    ],
  ],
  [
    'a hint that names a keeper that has answered',
    'G1',
    /whether the hint named n\d or another keeper/,
    ['member.ts', 'request, standIn, keeper);', 'request, standIn, keepers.at(-1) ?? keeper);'],
    ['member.ts', 'this.hints.set(keeper, forKeeper);', 'this.store(keeper, key, versions, HINT);'],
  ],
  [
    'a ring that still has a member that left',
    'E8',
    /n2 has sent it nothing but gossip.*build it anew/,
    ['member.ts', 'this.membersNow().map((name)', '[this.id].map((name)'],
  ],
  [
    'versions without quorums',
    'F2',
    /no answer, first make F3 pass/,
    ['member.ts', 'size < request.needed', 'size < this.copies'],
  ],
  [
    'a join that clears the keys',
    'E8',
    /asked to join again, and now it has nothing.*no fresh start/,
    ['member.ts', 'this.copies = request.copies;', '$& this.kept.clear();'],
  ],
  [
    'a join that clears the hints',
    'G6',
    /lost the value at the join/,
    ['member.ts', 'this.copies = request.copies;', '$& this.hints.clear();'],
  ],
  [
    'a hint that always names the owner',
    'G1',
    /nobody has it for n\d, which could not/,
    ['member.ts', 'request, standIn, keeper);', 'request, standIn, keepers[0]);'],
  ],
  [
    'a handover whose timer gets a point in time',
    'E10',
    /setTimer a delay/,
    ['member.ts', 'SETTLE, SETTLE_EVERY_MS', 'SETTLE, this.now() + SETTLE_EVERY_MS'],
  ],
  [
    'a handover that an old member puts off',
    'E13',
    /minutes old.*not a point in time/,
    ['member.ts', 'SETTLE, SETTLE_EVERY_MS', 'SETTLE, this.now() + SETTLE_EVERY_MS'],
  ],
  [
    'lists on a ring whose ties go by the list of members',
    'B2',
    /are both at place \d+/,
    ['ring.ts', 'members.toSorted(byName)', 'members'],
  ],
  [
    'lists on a ring without weights',
    'B5',
    /would be right if all weights were 1/,
    ['ring.ts', 'points * weight', 'points'],
  ],
  [
    'bounded loads on a ring whose ties go by the list of members',
    'D5',
    /are both at place \d+/,
    ['ring.ts', 'members.toSorted(byName)', 'members'],
  ],
  [
    'a list that is not cut',
    'B3',
    /too long.*slice\(0, count\)/,
    ['preference.ts', '.slice(0, count)', ''],
  ],
  [
    'a walk that counts those that it passed over',
    'B3',
    /where the walk ends/,
    ['preference.ts', 'chosen.length === this.zoneCount && ', ''],
  ],
  [
    'a sorted list',
    'B2',
    /right members in another order/,
    ['preference.ts', '.slice(0, count)', '.slice(0, count).sort()'],
  ],
  [
    'a list in a list',
    'B2',
    /no list of members’ names/,
    ['index.ts', 'preferences.listFor(key, count)', '[preferences.listFor(key, count)]'],
  ],
  [
    'a score of the key and the member',
    'C1',
    /the name comes first/,
    ['rendezvous.ts', 'pairName(name, key)', 'pairName(key, name)'],
  ],
  [
    'swapped halves of a hash',
    'C3',
    /should begin as 1n. After round 1, key is 2862933555777941758n and j is 6/,
    [
      'index.ts',
      'jumpBucket(hash, buckets)',
      'jumpBucket({ high: hash.low, low: hash.high }, buckets)',
    ],
  ],
  [
    'a step of one in the table',
    'C6',
    /turn \d+ is that of .*Its choices are/,
    ['maglev.ts', 'entry + skip', 'entry + 1'],
  ],
  [
    'a table with a free entry',
    'C6',
    /has "" in entry \d/,
    ['maglev.ts', 'taken < size', 'taken < size - 1'],
  ],
  [
    'a bound without the percent',
    'D1',
    /none has walked on.*should be 10/,
    ['bounded.ts', '(100 * membership.members.length)', 'membership.members.length'],
  ],
  [
    'a member that is full too late',
    'D1',
    /those that a bound of 11 gives/,
    ['bounded.ts', '>= bound', '> bound'],
  ],
  ['a walk of one step', 'D1', /Walk on in a loop/, ['bounded.ts', 'while ((loads', 'if ((loads']],
];

const EACH_KEY = 'keys.map((key) => ring.owner(key))';

it.for<[id: string, call: string, edit: Edit]>([
  [
    'A1',
    'ringOwners',
    ['ring.ts', '(places[index] ?? 0) < place', '(places[index] ?? 0) <= place'],
  ],
  [
    'B2',
    'preferenceLists',
    ['index.ts', 'listFor(key, count)', 'listFor(key, count).toReversed()'],
  ],
  ['C5', 'jumpOwners', ['index.ts', 'hash64(key), members.length', 'hash64(key), 3']],
  ['C7', 'maglevOwners', ['index.ts', 'placeOf(key, 53)', 'placeOf(key, 32)']],
])('%s shows a call of %s with the wrong key alone', async ([id, name, edit]) => {
  const [failure] = await failuresWith('consistent-hashing', [edit], id);
  const key = /k\d+/.exec(failure?.violation.sentence ?? '')?.[0];
  expect(failure?.calls?.marked).toMatchObject([
    { name, json: { args: expect.stringContaining(`["${key}"]`) } },
  ]);
});

it('says that an owner depends on the other keys, if it is right for the key alone', async () => {
  const sorted: Edit = ['index.ts', EACH_KEY, EACH_KEY.replace('keys', 'keys.toSorted()')];
  const [failure] = await failuresWith('consistent-hashing', [sorted], 'A1');
  expect(failure?.violation.sentence).toMatch(/For k\d+ alone, its answer is right$/);
  expect(failure?.advice).toContain('in the order of the keys');
});

it.for(MISTAKES)('consistent-hashing reports %s in %s', async ([, id, said, ...edits]) => {
  const { sentence, advice } = await findingWith('consistent-hashing', edits, id);
  expect(`${sentence}. ${advice}`).toMatch(said);
});

it('gives no advice on equal places to a ring that lacks points', async () => {
  const onePoint: Edit = ['ring.ts', 'pointName(member, index)', 'pointName(member, 0 * index)'];
  const [failure] = await failuresWith('consistent-hashing', [onePoint], 'A3');
  expect(failure?.advice).toMatch(/^Here each member has several points/);
});

it.each([
  ['G8', 'a-hint-replaces-the-copy', /no node has "direct" any more.*keeps "hinted"/],
  ['B3', 'zone-is-the-name', /meets b \(zone a\), a, c/],
  ['C3', 'truncates-too-early', /only then drop the fraction/],
  ['E11', 'retries-at-a-point-in-time', /minutes old.*not a point in time/],
  ['G7', 'a-hint-without-its-past', /has arrived, but has replaced nothing/],
  ['F7', 'hands-over-one-version', /sends every version of a key/],
  ['G8', 'an-orphaned-hint-replaces-the-copy', /Reconcile such a hint with your copy/],
  ['E12', 'a-join-drops-the-requests', /asked to join again.*keeps its waiting requests/],
  ['F8', 'a-former-keeper-confirmed', /confirmation of a former keeper does not count/],
  ['F8', 'a-handover-overwrites-the-copy', /has lost "two".*must not overwrite that copy/],
  ['F8', 'confirmations-outlast-a-write', /covers only the versions that were sent/],
  ['F8', 'waits-for-a-keeper-that-left', /Begin its handover anew in onMembers/],
  ['F8', 'last-writer-wins', /n2 had "two" before it left, so the handover is not the cause/],
  ['F8', 'replicas-repeat-a-node', /asked to write one.*First make F1 and F2 pass/],
  ['F12', 'context-of-the-own-copy', /now finds \["three"\]/],
])('%s leads to the cause of the mutant %s', async (id, mutant, said) => {
  const labDir = join(import.meta.dirname, '../../labs/consistent-hashing');
  const subject = await loadSubject({ labDir, source: { mutant } });
  const tests = (await testsOf('consistent-hashing')).filter((one) => one.id === id);
  const failure = (await runTests({ tests, subject }))[0]?.failure;
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});

it('ends the report of an unconfirmed hint at the keeper that got it', async () => {
  const reply = "this.send(from, { kind: 'stored'";
  const edit: Edit = ['member.ts', reply, `if (purpose !== HINT) ${reply}`];
  const [failure] = await failuresWith('consistent-hashing', [edit], 'G1');
  expect(failure?.events.at(-1)?.sentence).toMatch(/^n1 got store.* from n3/);
});
