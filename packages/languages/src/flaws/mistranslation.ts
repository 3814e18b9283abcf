// A program translates the given code of its lab. Its messages show some mistakes in that.

import { brokenLink } from './broken-link.ts';
import type { Life } from './life-record.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The length of a cycle in lab gossip. */
const CYCLE_MS = 1000;

/** Describes a step that the lab's given code cannot take. */
export function mistranslation(lab: string, lives: readonly Life[]): string | undefined {
  switch (lab) {
    case 'lamport-clocks':
      return brokenLink(lives);
    case 'swim':
      return inMessages(lives, wrongName);
    case 'gossip':
      return inMessages(lives, wrongCycle) ?? lives.map(skippedCycle).find(Boolean);
    default:
      return undefined;
  }
}

function wrongName({ from }: Fields, id: string): string | undefined {
  return from === `${id}#1` || from === `${id}#0`
    ? `First compare your names with identity in given.ts. ${id} sent a message as ${from}. Generations begin at 1, and the first life has the name of its node: ${id}, then ${id}#2.`
    : undefined;
}

function wrongCycle({ kind, cycle }: Fields, id: string, nowMs: number): string | undefined {
  const right = Math.floor(nowMs / CYCLE_MS);
  return kind === 'rumour' && typeof cycle === 'number' && cycle !== right
    ? `First compare your cycles with cycleAt in given.ts, which rounds down. At ${nowMs} ms ${id} sent a rumour with the cycle ${cycle} instead of ${right}.`
    : undefined;
}

/** Finds a site whose only timer, when it learns its first rumour, fires after the next cycle has begun. */
function skippedCycle({ id, events }: Life): string | undefined {
  const first = events.find(({ answer }) => answer.effects.some((one) => one.do === 'timer'));
  const effects = first?.answer.effects ?? [];
  const hasLearned = effects.some((one) => one.do === 'output' && one.kind === 'learned');
  const delayMs = Math.min(...effects.flatMap((one) => (one.do === 'timer' ? one.delayMs : [])));
  if (first === undefined || !hasLearned || delayMs <= CYCLE_MS) return undefined;
  const { nowMs } = first.line;
  if ((nowMs + delayMs) % CYCLE_MS !== 0) return undefined;
  return `First compare your timer with untilNextCycle and cycleAt in given.ts, which rounds down. At ${nowMs} ms ${id} set it to ${delayMs} ms, and the next cycle began ${CYCLE_MS - (nowMs % CYCLE_MS)} ms later.`;
}

function inMessages(
  lives: readonly Life[],
  mistakeIn: (message: Fields, id: string, nowMs: number) => string | undefined,
): string | undefined {
  for (const { id, events } of lives) {
    for (const { line, answer } of events) {
      for (const effect of answer.effects) {
        if (!('message' in effect) || typeof effect.message !== 'object') continue;
        const mistake = mistakeIn({ ...effect.message }, id, line.nowMs);
        if (mistake !== undefined) return mistake;
      }
    }
  }
  return undefined;
}
