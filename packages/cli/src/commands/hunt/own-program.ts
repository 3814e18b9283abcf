import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Lab } from '@netsplit/course';
import type { Hunt, HuntCase, HuntRun, Subject } from '@netsplit/harness';
import type { Context } from '../../command.ts';
import { wrap } from '../../terminal/wrap.ts';
import { type BinSource, loadCode } from '../../workspace/code-under-test.ts';
import { huntTrace } from './plan.ts';

/** Runs a hunt's plan on the student's program, and says whether it breaks the property. */
export async function tryOwnProgram(
  source: BinSource,
  {
    lab,
    hunt,
    scene,
    mutant,
  }: { readonly lab: Lab; readonly hunt: Hunt; readonly scene: HuntCase; readonly mutant: Subject },
  { desk, terminal }: Context,
): Promise<HuntRun> {
  const { runHunt } = await import('@netsplit/harness');
  const code = await loadCode(lab.dir, source);
  const { reference: run } = await runHunt(hunt, scene, {
    mutant,
    reference: code.subject,
  }).finally(() => code.close());
  const { green, red } = terminal.colours;
  terminal.say();
  if (run.violation === undefined) {
    terminal.say(`  ${green('✓')} Your program keeps the property in this run.`);
    return run;
  }
  const sentence = code.subject.reword?.(run.violation.sentence) ?? run.violation.sentence;
  terminal.say(
    `  ${red('✗')} ${wrap(`Your program breaks: ${sentence}.`, terminal.columns, '    ').trimStart()}`,
  );
  if (run.trace !== '') {
    const file = huntTrace(lab, hunt).replace(/(\.trace)?\.ndjson$/, '-program$&');
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, run.trace);
    terminal.say(`    npx netsplit view ${desk.pathWord(file)}`);
  }
  return run;
}
