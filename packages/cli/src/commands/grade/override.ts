import type { KeptRound } from '@netsplit/grader';
import type { Command } from 'commander';
import { type Context, examples, type Finish } from '../../command.ts';
import { UsageError } from '../../errors.ts';
import { decideOn, type DecideOnOptions, aboutStudent, expectWhy } from './decide.ts';
import { optionsOf } from './chosen-class.ts';
import { pointsOf, readRules, type RulesOptions } from './gradebook.ts';
import { labOnThisMachine } from './round-lab.ts';

interface OverrideOptions extends DecideOnOptions {
  readonly overMaximum?: boolean;
}

export function defineOverride(command: Command, context: Context, finish: Finish): void {
  aboutStudent(command.command('override'), 'set the points of this test only')
    .description('Set a student’s score by hand, or the points of one test.')
    .argument('<points>', 'the new score')
    .option('--why <text>', 'the reason, which the student reads')
    .option('--over-maximum', 'accept more points than there are')
    .addHelpText(
      'after',
      examples(
        ['npx netsplit grade override alice 5 --test B4 --out results/ --why "a typing error"', ''],
        ['npx netsplit grade override bob 0 --out results/ --why "see the letter of May 3"', ''],
      ),
    )
    .action(async (student: string, typed: string, _options: unknown, own: Command) => {
      const options = optionsOf<OverrideOptions>(own);
      const why = expectWhy(options.why);
      const points = typed.replace(',', '.');
      if (!/^\d+(\.\d{1,2})?$/.test(points)) {
        throw new UsageError(`Points are a number with at most two decimals, not "${typed}".`);
      }
      finish(
        await decideOn(student, options, context, async (id, test, round, rules) => {
          if (options.overMaximum !== true) {
            await expectWithin(Number(points), test, round, rules, context);
          }
          return {
            decided: { kind: 'override', data: { points: Number(points) }, why },
            message:
              test === undefined
                ? `The score of ${id} is ${points}.`
                : `Test ${test} gives ${id} ${points}.`,
          };
        }),
      );
    });
}

/** @throws {UsageError} for more points than the round or the test has: 50 may be a typing error for 5.0 */
async function expectWithin(
  points: number,
  test: string | undefined,
  kept: KeptRound,
  options: RulesOptions,
  context: Context,
): Promise<void> {
  const { mostPoints } = await import('@netsplit/grader');
  const lab = labOnThisMachine(kept, undefined, context.desk);
  if (lab === undefined) return;
  const { rubric } = await readRules(options, context);
  const most = mostPoints(kept.round, rubric, pointsOf(lab), test);
  if (points <= most) return;
  throw new UsageError(
    `${points} is more than the ${most} points of ${test === undefined ? `round ${kept.round.name}` : `test ${test}`}.`,
    'If it is meant, add --over-maximum',
  );
}
