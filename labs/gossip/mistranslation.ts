// A program in another language translates given.ts itself. Its rumours and timers show a wrong count of cycles.

import type { Mistranslation, NodeLife } from '@netsplit/harness';
import { CYCLE_MS, cycleAt, untilNextCycle } from './given.ts';

export const mistranslation: Mistranslation = (lives) =>
  lives.map(wrongCycle).find(Boolean) ?? lives.map(skippedCycle).find(Boolean);

function wrongCycle({ id, events }: NodeLife): string | undefined {
  for (const { line, answer } of events) {
    for (const effect of answer.effects) {
      if (!('message' in effect)) continue;
      const { kind, cycle } = Object(effect.message) as Readonly<Record<string, unknown>>;
      const right = cycleAt(line.nowMs);
      if (kind !== 'rumour' || typeof cycle !== 'number' || cycle === right) continue;
      return `First compare your cycles with cycleAt in given.ts, which rounds down. At ${line.nowMs} ms ${id} sent a rumour with the cycle ${cycle} instead of ${right}.`;
    }
  }
  return undefined;
}

/** Finds a site whose only timer, when it learns its first rumour, fires after the next cycle has begun. */
function skippedCycle({ id, events }: NodeLife): string | undefined {
  const first = events.find(({ answer }) => answer.effects.some((one) => one.do === 'timer'));
  const effects = first?.answer.effects ?? [];
  const hasLearned = effects.some((one) => one.do === 'output' && one.kind === 'learned');
  const delayMs = Math.min(...effects.flatMap((one) => (one.do === 'timer' ? one.delayMs : [])));
  if (first === undefined || !hasLearned || delayMs <= CYCLE_MS) return undefined;
  const { nowMs } = first.line;
  if ((nowMs + delayMs) % CYCLE_MS !== 0) return undefined;
  return `First compare your timer with untilNextCycle and cycleAt in given.ts, which rounds down. At ${nowMs} ms ${id} set it to ${delayMs} ms, and the next cycle began ${untilNextCycle(nowMs)} ms later.`;
}
