import { keyText } from '@netsplit/checkers';
import { type Act, invariant } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { DATABASE, type Result, type Statement } from '../../given.ts';

/** Twice as long as any test with this rule lets a statement wait for a lock. */
const LONGEST_WAIT_MS = 8000;

/** The messages of part C are given, so a failure can list the statements that wait. That list shows a deadlock. */
export const statementsEnd = invariant<Transactions>(
  'the database ends every statement',
  (report) => {
    const seen = new Map<string, string[]>();
    const open = new Map<string, Act<Transactions>>();
    return (act) => {
      if (act.node !== DATABASE) return;
      if (act.kind === 'sent') open.delete((act.message as Result | null)?.transaction ?? '');
      if (act.kind !== 'delivered' || act.from === DATABASE) return;
      const statement = act.message as Statement;
      const { transaction, number, kind } = statement;
      const texts = seen.get(transaction) ?? [];
      if (number === texts.length) {
        seen.set(transaction, [
          ...texts,
          'key' in statement ? `${kind} ${keyText(statement.key)}` : kind,
        ]);
        open.set(transaction, act);
      }
      if (act.atMs - (open.get(transaction) ?? act).atMs <= LONGEST_WAIT_MS) return;
      const waits = [...open.keys()].map((id) => {
        const own = seen.get(id) ?? [];
        return `${id} waits at '${own.at(-1)}'${own.length > 1 ? ` after '${own.slice(0, -1).join(', ')}'` : ''}`;
      });
      report(
        `a statement has had no result for ${LONGEST_WAIT_MS} ms: ${waits.join('; ')}`,
        [...open.values()].at(-1),
      );
    };
  },
  {
    longestCutMs: LONGEST_WAIT_MS / 2,
    advice:
      'End each statement with this.finish or this.abort, also one that you have put aside for later. With locks: if these transactions wait for each other, your search missed a deadlock. If one waits for a transaction that has ended, free those locks and look at all waiters again.',
  },
);
