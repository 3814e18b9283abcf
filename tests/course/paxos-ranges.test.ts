// The third optimization of Mencius, which the reference of paxos leaves out, and its usual mistakes.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

const REPLICA = 'rotating-replica.ts';

const REVOKES_RANGES: Edit[] = [
  [
    REPLICA,
    'this.suspected.delete(from);',
    `this.suspected.delete(from);
    const { kind, slots, ballot } = message;
    if (kind === 'range') {
      const promised = this.highestOf(message.slots);
      if (promised > ballot) return this.send(from, { kind: 'refusal', slot: slots[0], ballot: promised });
      for (const slot of slots) this.keep(slot, { ...this.stateOf(slot), promised: ballot });
      const votes = slots.map((slot) => this.stateOf(slot).vote);
      return this.send(from, { kind: 'votes', slots, ballot, votes });
    }
    if (kind === 'votes')
      return slots.forEach((slot, at) => this.count(from, { kind: 'promise', slot, ballot, vote: message.votes[at] ?? null }));`,
  ],
  [
    REPLICA,
    'private learn(',
    `highestOf(slots) {
      return Math.max(...slots.map((slot) => this.stateOf(slot).promised));
    }
    revoke(first) {
      if (ownerOf(first, this.replicas) === this.id) return super.revoke(first);
      const { length } = this.replicas;
      const slots = [first, first + length];
      const ballot = (Math.floor(this.highestOf(slots) / length) + 1) * length + this.replicas.indexOf(this.id);
      for (const slot of slots) {
        const question = { kind: 'prepare', slot, ballot };
        this.phases.set(slot, { question, answered: new Set(), highest: null, isInRange: true });
        this.count(this.id, this.answer(question));
      }
      this.broadcast({ kind: 'range', slots, ballot });
    }
    private learn(`,
  ],
  [
    'slot-synods.ts',
    'this.phases.values()',
    '[...this.phases.values()].filter((phase) => !phase.isInRange)',
  ],
];

test('E47 accepts a revocation of several slots', async () => {
  expect(sentencesOf(await failuresWith('paxos', REVOKES_RANGES, 'E47'))).toEqual([]);
});

test.each([
  ['names', 'votes = slots', 'votes = [slots[0]]', /names the vote of each/],
  ['promises', 'of slots) this.keep', 'of [slots[0]]) this.keep', /the promise holds for each/],
  [
    'saves',
    'this.keep(slot,',
    '(slot > slots[0] ? this.slots.set.bind(this.slots) : this.keep.bind(this))(slot,',
    /save and load the promise/,
  ],
  ['checks', 'highestOf(message.slots)', 'highestOf([slots[0]])', /never lower a promise/],
])('E47 rejects a voter that %s only the first slot', async (_, was, now, advice) => {
  const [failure] = await failuresWith('paxos', [...REVOKES_RANGES, [REPLICA, was, now]], 'E47');
  expect(failure?.violation.advice).toMatch(advice);
});
