import { expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

test('a device whose timer makes up for missed ticks passes the long pause of crdts F23', async () => {
  const timer = "this.setTimer('gossip', GOSSIP_MS);";
  const edits: Edit[] = [
    ['todo-device.ts', timer, "this.setTimer('gossip', 0); this.dueMs = this.now();"],
    [
      'todo-device.ts',
      timer,
      "this.dueMs += GOSSIP_MS; this.setTimer('gossip', Math.max(0, this.dueMs - this.now()));",
    ],
  ];
  expect(sentencesOf(await failuresWith('crdts', edits, 'F23'))).toEqual([]);
});
