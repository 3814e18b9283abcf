// Part A. A participant restarts before a yes of its own has reached the coordinator, and is then asked for its vote.

import { explainedTest, labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import {
  ATOMIC_COMMITMENT as reading,
  begin,
  settle,
  twoPhaseRules,
  work,
} from '../commit-rules.ts';
import { answered, ends } from '../run.ts';
import { splitText } from '../several-parts/punctuation.ts';
import { keepsAnOutputYes } from './unsynced-yes.ts';
import {
  keepsUnusualTexts,
  lostEmptyChange,
  nameTakenForAnother,
  splitChange,
} from './unusual-texts.ts';

const test = labTest<Transactions>({
  id: 'A18',
  title: 'a restart changes no vote that was lost, keeps no work for ever, and alters no text',
  reading,
  guide: 'First make A2 to A6 pass.',
  run: async (subject) => {
    const withRestart = () =>
      subject.cluster({
        nodes: TWO_PHASE,
        invariants: twoPhaseRules,
        network: { delayMs: 5 },
        faults: [{ kind: 'crash', atMs: 30, node: 'p3', forMs: 1 }],
      });

    const lostNo = withRestart();
    lostNo.inject({ kind: 'cut', atMs: 0, links: [['p3', 'c1']], forMs: 40 });
    begin(lostNo, 't1', 'p3');
    work(lostNo, 'p3', 't1', 40);
    await lostNo.runFor(PATIENCE_MS);
    await settle(lostNo);

    const lostYes = withRestart();
    lostYes.inject({ kind: 'cut', atMs: 0, links: [['p3', 'c1']], forMs: 40 });
    const asked = begin(lostYes);
    await answered(lostYes, asked);
    const yes = lostYes.outputs('prepared').find(({ node }) => node === 'p3');
    // Code that votes on a timer may have lost its work in the crash.
    if (yes !== undefined)
      await ends(
        lostYes,
        asked,
        'committed',
        `all participants had their work. The yes of p3 in #${yes.event} was lost, and p3 restarted at once`,
        'A yes is a promise, also after a restart. A participant that finds its yes in the journal votes yes again, although its fields have no work.',
      );

    const oldWork = withRestart();
    work(oldWork, 'p3', 't1');
    await oldWork.runFor(4 * PATIENCE_MS);
    await ends(
      oldWork,
      begin(oldWork, 't1', 'p3'),
      'aborted',
      'p3 had not been asked for its vote for more than three times PATIENCE_MS since its restart',
      'A crash erases timers. If your journal holds work without a vote, abort that work in onStart, or set its timeout again.',
    );

    await keepsUnusualTexts(subject);
    await keepsAnOutputYes(subject);
  },
});

export const restartBeforeAYes = explainedTest<Transactions>(
  test,
  splitText,
  lostEmptyChange,
  splitChange,
  nameTakenForAnother,
);
