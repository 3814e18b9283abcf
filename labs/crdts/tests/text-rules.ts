// Judges a session on a text without choosing an algorithm. Each inserted character is unique, so the test can follow it.

import type { CalledFunctions } from '@netsplit/harness';
import type { Crdts } from '../contract.ts';
import { type Edit, fitted } from '../given.ts';
import { causeOfWrongEdit } from './causes/wrong-edit.ts';
import { play, type TestStep } from './isolated-session.ts';

export type TextStep = Exclude<TestStep, { kind: 'type' | 'read' }>;

export const WRITERS = ['e1', 'e2', 'e3'];
export const SYNC_ALL: readonly TextStep[] = WRITERS.map((replica) => ({ kind: 'sync', replica }));

interface Change {
  readonly inserted: string;
  readonly removed: string;
  /** The changes that its replica had got. */
  readonly past: readonly Change[];
}

export function edited(text: string, { at, remove, insert }: Edit): string {
  return text.slice(0, at) + insert + text.slice(at + remove);
}

/**
 * Plays the steps, and checks the text after each. At the end, each of `words` must stand in one piece.
 * A failure tells the session up to the wrong text.
 */
export function expectRightSession(
  functions: CalledFunctions<Crdts>,
  steps: readonly TextStep[],
  words: readonly string[] = [],
  advice?: string,
): void {
  const read = ({ replica }: TextStep): TestStep => ({ kind: 'read', replica });
  const { texts } = play(functions, [
    ...steps.flatMap((step) => [step, read(step)]),
    ...steps.slice(-1).map(read),
  ]);
  const replicas = new Map<string, { text: string; got: Set<Change> }>();
  const changes: Change[] = [];
  const story: string[] = [];
  const earlier = new Set<string>();
  let overtaking: string | undefined;
  const fail = (sentence: string): void =>
    functions.expect(false, `${sentence}. The session: ${story.join('; ')}`, undefined, advice);
  for (const [index, step] of steps.entries()) {
    const { text: before, got } = replicas.get(step.replica) ?? {
      text: '',
      got: new Set<Change>(),
    };
    const text = texts[index] ?? '';
    const removedBefore = removedBy(got);
    const has = `${step.replica} has "${text}"`;
    replicas.set(step.replica, { text, got });
    if (step.kind === 'edit') {
      const edit = fitted(step, before.length);
      const change = {
        inserted: edit.insert,
        removed: before.slice(edit.at, edit.at + edit.remove),
        past: [...got],
      };
      story.push(`${toldStep({ ...step, ...edit }, changes.length)} → "${text}"`);
      changes.push(change);
      got.add(change);
      if (text !== edited(before, edit))
        fail(
          `${has} after its own edit, instead of "${edited(before, edit)}". ${causeOfWrongEdit(before, edit, text, removedBefore !== '')}`,
        );
    } else {
      story.push(`${toldStep(step, changes.length)} → "${text}"`);
      if (step.kind === 'restart' && text !== before)
        fail(
          `${has} after its restart, instead of "${before}". The method apply must rebuild the text from the changes, those of ${step.replica} itself too`,
        );
      for (const [number, change] of changes.entries()) {
        if (step.kind === 'sync' || (step.kind === 'deliver' && step.change === number))
          got.add(change);
      }
      if (step.kind === 'deliver') overtaking = toldOvertaking(step, changes, got) ?? overtaking;
    }
    const objection =
      wrongCharacters(text, removedBefore, got) ?? wrongOrder(text, earlier, overtaking);
    if (objection !== undefined) fail(`${has}, ${objection}`);
    earlier.add(text);
  }
  if (texts.at(-1) !== texts.at(-2))
    fail(
      `${steps.at(-1)?.replica} has "${texts.at(-2)}", and "${texts.at(-1)}" when its text is read again. The method text must not change the tree: reverse() and pop() change their array`,
    );
  const broken = words.find((word) => !texts.at(-1)?.includes(word));
  if (broken !== undefined)
    fail(`the word "${broken}" is interleaved with another one in "${texts.at(-1)}"`);
}

function wrongCharacters(
  text: string,
  removedBefore: string,
  got: ReadonlySet<Change>,
): string | undefined {
  const characters = text.split('');
  const inserted = [...got].flatMap((change) => change.inserted.split(''));
  const extra = characters.find(
    (one, index) => text.indexOf(one) !== index || !inserted.includes(one),
  );
  if (extra !== undefined) return `with more "${extra}" than its changes insert`;
  // A replica may hold a change back while an earlier one is missing.
  if (![...got].every(({ past }) => past.every((change) => got.has(change)))) return undefined;
  const removed = removedBy(got);
  const wrong = inserted.find((one) => text.includes(one) === removed.includes(one));
  if (wrong === undefined) return undefined;
  if (!text.includes(wrong))
    return `although it has got the change that inserts "${wrong}", and none that removes it`;
  const advice = removedBefore.includes(wrong)
    ? '. A remove also holds against an insert that arrives later, or again'
    : '. The method apply has to hide each character that a change removes, and must not take that change for a copy';
  return `although it has got the change that removes "${wrong}"${advice}`;
}

function removedBy(changes: ReadonlySet<Change>): string {
  return [...changes].map((change) => change.removed).join('');
}

/** Tells a delivery if the replica lacks a change that the writer had. */
function toldOvertaking(
  { replica, change }: Extract<TextStep, { kind: 'deliver' }>,
  changes: readonly Change[],
  got: ReadonlySet<Change>,
): string | undefined {
  const missing = changes[change]?.past.find((one) => !got.has(one));
  return (
    missing &&
    `${replica} got change ${change} before change ${changes.indexOf(missing)}, which its writer had`
  );
}

function wrongOrder(
  text: string,
  earlier: ReadonlySet<string>,
  overtaking: string | undefined,
): string | undefined {
  if (earlier.has(text)) return undefined;
  const early =
    overtaking === undefined
      ? ''
      : `${overtaking}: check that an insert waits for every character that it names. `;
  for (const other of earlier) {
    const shared = text.split('').filter((one) => other.includes(one));
    const at = shared.findIndex(
      (one, index) => other.indexOf(one) > other.indexOf(shared[index + 1] ?? one),
    );
    if (at >= 0)
      return `with "${shared[at]}" before "${shared[at + 1]}", but the text "${other}" had them in the other order. ${early}If you keep a tree, check that the left and the right children are both sorted by their whole ids, whenever they arrived and whether or not they are removed`;
  }
  return undefined;
}

export function toldStep(step: TextStep, change: number): string {
  switch (step.kind) {
    case 'edit': {
      const removal = step.remove > 0 ? [`removes ${step.remove}`] : [];
      const insertion = step.insert !== '' || step.remove === 0 ? [`inserts "${step.insert}"`] : [];
      return `${step.replica} ${[...removal, ...insertion].join(' and ')} at ${step.at} (change ${change})`;
    }
    case 'deliver':
      return `${step.replica} gets change ${step.change}`;
    case 'sync':
      return `${step.replica} gets all changes`;
    case 'restart':
      return `${step.replica} restarts`;
  }
}
