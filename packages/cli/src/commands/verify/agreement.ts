import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '@netsplit/course';
import type { LabTest, Scenario, Subject } from '@netsplit/harness';
import { loadScenarios } from '../../workspace/lab-code.ts';

/**
 * Checks that the files of a lab agree with each other: types, `lab.json` beside the tests, scenarios whose captions stand at
 * events, and variants that fit. Returns a sentence for each place where they do not.
 */
export async function disagreements(
  lab: Lab,
  tests: readonly LabTest[],
): Promise<readonly string[]> {
  const scenarios = await loadScenarios(lab);
  return [
    ...(await typeErrors(lab)),
    ...wrongEntries(lab, tests),
    ...scenariosOfOneSide(lab, scenarios),
    ...(await strayScenarios(lab, scenarios)),
    ...(await unfitVariants(lab)),
  ];
}

async function unfitVariants(lab: Lab): Promise<readonly string[]> {
  if (!existsSync(join(lab.dir, 'variants/points.json'))) return [];
  const { whyNoVariant } = await import('@netsplit/handout');
  const why = await whyNoVariant(lab);
  return why === undefined ? [] : [`handout --variant would refuse the lab. ${why}`];
}

/** Folders whose code students read or write. The rest of a lab is checked by its author's editor. */
const TYPED = ['starter', 'solution', 'another-solution'];

async function typeErrors(lab: Lab): Promise<readonly string[]> {
  const { typeCheck } = await import('@netsplit/harness');
  const found: string[] = [];
  for (const folder of TYPED.filter((name) => existsSync(join(lab.dir, name)))) {
    const checked = await typeCheck(lab.dir, folder);
    // Without TypeScript nothing is known.
    if (checked.kind !== 'checked') continue;
    found.push(
      ...checked.problems.map(
        ({ file, line, code, message }) => `${file}:${line} ${code} ${message}`,
      ),
    );
  }
  return found;
}

function wrongEntries({ manifest }: Lab, tests: readonly LabTest[]): readonly string[] {
  return tests.flatMap(({ id, part, kind }) => {
    const entry = manifest.tests.find((one) => one.id === id);
    if (entry === undefined) return [];
    return [
      ...((entry.kind ?? kind) === kind
        ? []
        : [`lab.json calls ${id} the kind "${entry.kind}"; the test is of the kind "${kind}"`]),
      ...(entry.part === part
        ? []
        : [`lab.json puts ${id} in part ${entry.part}; the test is of part ${part}`]),
    ];
  });
}

function scenariosOfOneSide({ manifest }: Lab, scenarios: readonly Scenario[]): readonly string[] {
  const listed = manifest.scenarios.map(({ id }) => id);
  // The list is optional.
  if (listed.length === 0) return [];
  const exported = scenarios.map(({ id }) => id);
  return [
    ...exported
      .filter((id) => !listed.includes(id))
      .map((id) => `lab.json does not list the scenario ${id}`),
    ...listed
      .filter((id) => !exported.includes(id))
      .map((id) => `lab.json lists the scenario ${id}, which scenarios/index.ts does not export`),
  ];
}

/** Scenarios that end with an error on the reference, or in which an event of a caption never comes. */
async function strayScenarios(
  lab: Lab,
  scenarios: readonly Scenario[],
): Promise<readonly string[]> {
  const { loadSubject, SubjectError } = await import('@netsplit/harness');
  let reference: Subject;
  try {
    reference = await loadSubject({ labDir: lab.dir, source: 'solution' });
  } catch (error) {
    // The tests of the reference have said so.
    if (error instanceof SubjectError) return [];
    throw error;
  }
  const found: string[] = [];
  for (const scenario of scenarios) {
    try {
      const { story, violation } = await scenario.run(reference, {});
      if (violation !== undefined) {
        found.push(`the scenario ${scenario.id} fails on the reference: ${violation.sentence}`);
      }
      for (const { say } of story.filter(({ missing }) => missing === true)) {
        found.push(`the scenario ${scenario.id} has no event for its caption "${say}"`);
      }
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      found.push(`the scenario ${scenario.id} fails on the reference: ${why}`);
    }
  }
  return found;
}
