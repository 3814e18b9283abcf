// `npm run bench:text`: the text of the lab crdts beside Yjs, on one seeded session of two writers, in one run.
//
//   npm run bench:text                    the reference, up to 250,000 keystrokes
//   npm run bench:text -- --code src      your own code
//   npm run bench:text -- --quick         one round
//
// For both, each keystroke is one edit whose change is encoded, and later decoded and applied by the other replica.
// Times are processor times. Both must end with the text that the session predicts.

import { parseArgs } from 'node:util';
import { applyUpdate, Doc } from 'yjs';
import { BACKSPACE, type SessionResult, type SessionStep } from '../../labs/crdts/given.ts';
import { longSession } from '../../labs/crdts/tests/part-e/long-session.ts';
import { median } from './rounds.ts';
import { table } from './table.ts';
import { sized } from './size.ts';

const { values: options } = parseArgs({
  options: {
    quick: { type: 'boolean', default: false },
    code: { type: 'string', default: 'solution' },
  },
});

const ROUNDS = options.quick ? 1 : 3;
const SEED = 1;

function yjsSession(steps: readonly SessionStep[]): Omit<SessionResult, 'changes'> {
  const texts: string[] = [];
  let size = 0;
  const replicaOf = (clientID: number) => {
    // Small ids give Yjs its shortest encoding.
    const doc = Object.assign(new Doc(), { clientID });
    const unsent: Uint8Array[] = [];
    return { doc, text: doc.getText(), unsent };
  };
  const [first, second] = [replicaOf(1), replicaOf(2)];
  for (const step of steps) {
    const [{ doc, text, unsent }, other] =
      step.replica === 'e1' ? [first, second] : [second, first];
    if (step.kind === 'read') texts.push(text.toString());
    if (step.kind === 'sync') for (const update of other.unsent.splice(0)) applyUpdate(doc, update);
    if (step.kind !== 'type') continue;
    const keep = (update: Uint8Array): void => {
      unsent.push(update);
      size += update.length;
    };
    // With a permanent listener, Yjs would also encode each update that it receives.
    doc.on('update', keep);
    let { at } = step;
    for (const key of step.keys) {
      if (key === BACKSPACE) text.delete(--at, 1);
      else text.insert(at++, key);
    }
    doc.off('update', keep);
  }
  return { texts, size };
}

const { textSession } = (await import(
  new URL(`../../labs/crdts/${options.code}/index.ts`, import.meta.url).href
)) as { readonly textSession: typeof yjsSession };

function measure(play: typeof yjsSession, { steps, text }: ReturnType<typeof longSession>) {
  const before = process.cpuUsage();
  const { texts, size } = play(steps);
  const { user, system } = process.cpuUsage(before);
  if (texts.length !== 2 || texts.some((own) => own !== text))
    throw new Error(`${play.name} ended with a wrong text`);
  return { ms: (user + system) / 1000, size };
}

for (const play of [textSession, yjsSession]) measure(play, longSession(10_000, SEED));

const whole = (value: number): string => Math.round(value).toLocaleString('en-US');
const rows = sized([25_000, 250_000], [1000]).flatMap((keystrokes) => {
  const session = longSession(keystrokes, SEED);
  const rounds = Array.from({ length: ROUNDS }, () => ({
    lab: measure(textSession, session),
    yjs: measure(yjsSession, session),
  }));
  const middle = (who: 'lab' | 'yjs', figure: 'ms' | 'size'): number =>
    median(rounds.map((round) => round[who][figure]));
  return (['lab', 'yjs'] as const).map((who) => [
    whole(keystrokes),
    who === 'lab' ? `labs/crdts/${options.code}` : 'Yjs',
    whole(middle(who, 'ms')),
    whole((1000 * keystrokes) / middle(who, 'ms')),
    `${(middle(who, 'ms') / middle('yjs', 'ms')).toFixed(2)}×`,
    whole(middle(who, 'size')),
    `${(middle(who, 'size') / middle('yjs', 'size')).toFixed(2)}×`,
  ]);
});
console.log(
  table(
    ['keystrokes', 'code', 'ms', 'keys a second', 'time / Yjs', 'bytes sent', 'bytes / Yjs'],
    rows,
  ),
);
