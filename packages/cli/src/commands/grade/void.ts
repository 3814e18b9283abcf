import type { Command } from 'commander';
import { type Context, examples, type Finish } from '../../command.ts';
import { decide, type DecideOptions, byAuthor, expectWhy, testNamed } from './decide.ts';
import { optionsOf } from './chosen-class.ts';

export function defineVoid(command: Command, context: Context, finish: Finish): void {
  byAuthor(command.command('void'))
    .description('Count a test as passed for everybody who handed in.')
    .argument('<test>', 'id of the test: B4')
    .option('--why <text>', 'the reason, which students read')
    .addHelpText(
      'after',
      examples(['npx netsplit grade void B4 --out results/ --why "the text left it open"', '']),
    )
    .action(async (test: string, _options: unknown, own: Command) => {
      const options = optionsOf<DecideOptions>(own);
      const why = expectWhy(options.why);
      finish(
        await decide(options, context, (_store, round) => {
          const id = testNamed(test, round);
          return Promise.resolve({
            decided: { kind: 'void', test: id, why },
            message: `Every hand-in gets the points of test ${id}, unless an override sets them.`,
          });
        }),
      );
    });
}
