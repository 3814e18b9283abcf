import fc from 'fast-check';
import { expect, test } from 'vitest';
import { PendingEvent } from '../src/event/pending-event.ts';
import { EventQueue } from '../src/event/queue.ts';

const step = fc.oneof(
  { weight: 5, arbitrary: fc.record({ push: fc.nat(40) }) },
  { weight: 2, arbitrary: fc.record({ pop: fc.nat(40) }) },
  { weight: 3, arbitrary: fc.record({ kill: fc.nat() }) },
);

test('the queue gives its events in the order of a sorted list, with ties and killed events', () => {
  fc.assert(
    fc.property(fc.array(step, { maxLength: 1500, size: 'max' }), (steps) => {
      const queue = new EventQueue();
      const sorted: PendingEvent[] = [];
      steps.forEach((one, order) => {
        if ('push' in one) {
          const event = new PendingEvent(one.push, order, 'timer', 0, order, 0);
          sorted.splice(sorted.findLastIndex(({ atUs }) => atUs <= one.push) + 1, 0, event);
          queue.push(event);
        } else if ('pop' in one) {
          const isDue = sorted[0] !== undefined && sorted[0].atUs <= one.pop;
          expect(queue.pop(one.pop)).toBe(isDue ? sorted.shift() : undefined);
        } else {
          for (const event of sorted.splice(one.kill % sorted.length, 1)) queue.kill(event);
        }
      });
      expect(queue.size).toBe(sorted.length);
      expect(queue.list()).toEqual(sorted);
      for (const event of sorted) expect(queue.pop(Infinity)).toBe(event);
      expect(queue.pop(Infinity)).toBeUndefined();
    }),
    // Shrinking so many steps would take minutes.
    { seed: 22, numRuns: 40, endOnFailure: true },
  );
});
