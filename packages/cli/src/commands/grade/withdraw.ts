import { isDeepStrictEqual } from 'node:util';
import type { Command } from 'commander';
import { type Context, examples, type Finish } from '../../command.ts';
import { InputError } from '../../errors.ts';
import { decide, type DecideOptions, byAuthor } from './decide.ts';
import { optionsOf } from './chosen-class.ts';
import { rosterFor } from './gradebook.ts';

const CAN_BE = ['void', 'override', 'comment'];

export function defineWithdraw(command: Command, context: Context, finish: Finish): void {
  byAuthor(command.command('withdraw'))
    .description('Take a decision back. It stays in the log.')
    .argument('<decision>', 'its number in class.html')
    .option('--why <text>', 'the reason')
    .addHelpText('after', examples(['npx netsplit grade withdraw 3 --out results/', '']))
    .action(async (number: string, _options: unknown, own: Command) => {
      finish(
        await decide(optionsOf<DecideOptions>(own), context, async (store, round, rules) => {
          const decisions = await store.decisions(round);
          const decision = decisions.find(({ id }) => String(id) === number);
          if (decision === undefined || !CAN_BE.includes(decision.kind)) {
            const open = decisions.filter(({ kind }) => CAN_BE.includes(kind));
            throw new InputError(
              decision === undefined
                ? `Round ${round.round.name} has no decision ${number}.`
                : `Decision ${number} (${decision.kind}) cannot be taken back.`,
              open.length === 0
                ? undefined
                : `There are ${open.map(({ id, kind }) => `${id} (${kind})`).join(', ')}.`,
            );
          }
          const { id, kind } = decision;
          const decided = { kind: 'withdraw', data: { decision: id } } as const;
          if (
            decisions.some(
              (one) => one.kind === 'withdraw' && isDeepStrictEqual(one.data, decided.data),
            )
          )
            throw new InputError(`Decision ${id} is taken back already.`);
          const { rulingsOf, seenStudents, withCurrentIds } = await import('@netsplit/grader');
          const { decisions: current } = withCurrentIds(
            decisions,
            await store.handIns(round),
            await rosterFor(rules, context),
            await seenStudents(store, round),
          );
          const before = rulingsOf(current).overrides.map((one) => one.decision);
          const revived = rulingsOf([
            ...current,
            { ...decision, id: -1, ...decided },
          ]).overrides.find((one) => !before.includes(one.decision));
          const again =
            revived === undefined
              ? ''
              : ` Decision ${revived.decision} (${revived.points} points) holds again.`;
          return {
            decided,
            message: `Decision ${id} (${kind}) is taken back.${again}`,
          };
        }),
      );
    });
}
