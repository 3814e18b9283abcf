import type { Command } from 'commander';
import { type Context, examples, type Finish } from '../../command.ts';
import { ExitCode } from '../../exit-code.ts';
import { optionsOf, type PlaceOptions, withRound } from './chosen-class.ts';

export function defineSeeds(command: Command, context: Context, finish: Finish): void {
  command
    .command('seeds')
    .description('Print a round’s seeds after it is over, so that anybody can check them.')
    .addHelpText('after', examples(['npx netsplit grade seeds --out results/', '']))
    .action(async (_options: unknown, own: Command) => {
      const { terminal } = context;
      await withRound(
        optionsOf<PlaceOptions>(own),
        context,
        async (store, { round, settings, salt, commitment }) => {
          await store.log({ round: round.name, what: 'seeds-told', details: {} });
          terminal.say(`Round ${round.name}`);
          terminal.say(`Seeds       ${round.seeds.join(',')}`);
          terminal.say(`Salt        ${salt}`);
          terminal.say(`Commitment  ${commitment}`);
          terminal.say();
          terminal.say('The commitment is their SHA-256. To check it:');
          terminal.say(`  printf '%s' '${salt} ${round.seeds.join(',')}' | sha256sum`);
          terminal.say();
          terminal.say('A student repeats the graded runs with this command, once for each seed:');
          terminal.say(
            `  npx netsplit test ${round.lab} --runs ${round.runs} --seed ${round.seeds[0]}`,
          );
          if ((settings.languages ?? []).length > 0)
            terminal.say('For a program in another language, add --bin and its folder.');
          terminal.answer({ round: round.name, seeds: round.seeds, salt, commitment });
        },
      );
      finish(ExitCode.ok);
    });
}
