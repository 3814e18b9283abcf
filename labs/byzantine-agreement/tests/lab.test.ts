import { loadSubject, runTests } from '@netsplit/harness';
import { registerLabTests } from '@netsplit/harness/vitest';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { exactChance } from './part-e/chances.ts';
import { tests } from './index.ts';
import { fixedLotteries } from './part-e/lottery.ts';

const labDir = join(import.meta.dirname, '..');

registerLabTests({ tests, subject: () => loadSubject({ labDir, source: 'solution' }) });

it.each([
  [
    'path-is-believed',
    'A4',
    'does not end in its sender',
    'g2 got oral(path [g1], order retreat) from g4',
  ],
  ['late-signed-order', 'B5', 'after the end of round 1', 'g2 got written(order attack'],
])('shows the message behind the wrong decision of %s', async (mutant, id, reason, event) => {
  const subject = await loadSubject({ labDir, source: { mutant } });
  const [result] = await runTests({ tests: tests.filter((test) => test.id === id), subject });
  const text = result?.failure?.text.replaceAll(/\s+/g, ' ');
  expect(text).toContain(reason);
  expect(text).toContain(event);
});

it('lets the attacker win the races of E8 as often as the formula says, within three standard errors', () => {
  const races = fixedLotteries();
  const chance = exactChance(0.3, 3);
  const share = races.filter(({ drawsLevel }) => drawsLevel).length / races.length;
  expect(Math.abs(share - chance)).toBeLessThan(
    3 * Math.sqrt((chance * (1 - chance)) / races.length),
  );
});
