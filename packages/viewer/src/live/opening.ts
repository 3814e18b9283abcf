import {
  type Game,
  LabFailure,
  type ManualSpec,
  type Origin,
  type Outline,
  outlineOf,
  reportFailure,
  type ScenarioReport,
  type Subject,
  type Violation,
  violationIn,
} from '@netsplit/harness';
import type { TraceViolation } from '@netsplit/simulator';
import type { LiveLab, Opening } from './lab.ts';
import type { ForkView } from './protocol.ts';

/** A live session cannot repeat the run of a test. The message says why. */
export class NotRepeatable extends RangeError {}

/** A recorded run of a scenario or a test, which a session repeats. */
export interface Opened {
  readonly outline: Outline;
  readonly label: string;
  readonly story: ForkView['story'];
  /** The game that begins where the run ends. */
  readonly game?: Game;
  /** The test that it comes from, with the seed that repeats that test. */
  readonly test?: Origin;
  /** The result of the test in words, if it no longer fails in this run. */
  readonly outcome?: string;
  /** The violation that ended it. */
  readonly violation?: TraceViolation;
  /** The error of the code that ended it. Only a report finds the line of an endless loop. */
  readonly error?: Extract<Violation, { kind: 'code' }>;
}

/** Records a run of a scenario. @throws {RangeError} for an unknown scenario, naming the known ones */
export async function scenarioOutline(
  { scenarios }: LiveLab,
  subject: Subject,
  { id, seed }: Extract<Opening, { kind: 'scenario' }>,
): Promise<Opened> {
  const scenario = scenarios.find((one) => one.id === id);
  if (scenario === undefined) {
    const ids = scenarios.map((one) => one.id).join(', ');
    throw new RangeError(`there is no scenario ${id}; the lab has ${ids}`);
  }
  const { title, game } = scenario;
  const reports: ScenarioReport[] = [];
  const outline = await outlineOf(subject, async (watched) => {
    reports.push(await scenario.run(watched, seed === undefined ? {} : { seed }));
  });
  const told = (reports[0]?.story ?? []).filter(({ missing }) => missing !== true);
  const story = told.map(({ say, event: n }) => ({ say, n }));
  const played = game === undefined ? {} : { game };
  return { outline, label: title, story, ...played, ...marked(reports[0]?.violation, title) };
}

/**
 * Records a run of a test.
 *
 * @throws {RangeError} if the lab has no such test
 * @throws {NotRepeatable} for a search, or if the test does not reach the cluster
 */
export async function testOutline(
  { tests }: LiveLab,
  subject: Subject,
  { id, seed, case: scene, cluster }: Extract<Opening, { kind: 'test' }>,
): Promise<Opened> {
  const test = tests.find((one) => one.id === id);
  if (test === undefined) throw new RangeError(`there is no test ${id}`);
  if (test.kind === 'exhaustive') throw new NotRepeatable(`a search chose the events of ${id}`);
  let failure: LabFailure | undefined;
  let hasPassed = false;
  const outline = await outlineOf(
    subject,
    async (watched) => {
      try {
        await test.run(watched, { seed, runs: 1, case: scene, shrink: false });
        hasPassed = true;
      } catch (thrown) {
        if (thrown instanceof LabFailure) failure = thrown;
        throw thrown;
      }
    },
    cluster,
  ).catch((error: unknown) => {
    if (!(error instanceof LabFailure || error instanceof RangeError)) throw error;
    throw new NotRepeatable(`with this code, ${id} ends before the run that failed`, {
      cause: error,
    });
  });
  const drawn = scene === undefined ? {} : { case: scene };
  const origin: Origin = { kind: 'test', test: id, seed, ...drawn, cluster };
  const opened = { outline, label: `${id}: ${test.title}`, story: [], test: origin };
  if (hasPassed) {
    const outcome = `This run of ${id} passes with the present code. Run the test to check the rest of it.`;
    return { ...opened, outcome };
  }
  if (failure === undefined) return opened;
  // Since the trace was recorded, the code may have changed, and may now fail in another cluster of the test.
  if (failure.cluster !== (cluster ?? 0)) {
    const { sentence } = failure.violation;
    return { ...opened, outcome: `${id} fails now, but not in this run: ${sentence}` };
  }
  let trace = '';
  const onTrace = (text: string): void => {
    trace = text;
  };
  const { violation } = await reportFailure(test, subject, failure, { seed, case: scene, onTrace });
  return {
    ...opened,
    violation: violationIn(trace)?.violation,
    ...(violation.kind === 'code' && { error: violation }),
  };
}

function marked(violation: Violation | undefined, rule: string): Pick<Opened, 'violation'> {
  if (violation?.event === undefined || violation.kind === 'code') return {};
  const { event: n, sentence: message } = violation;
  const isLimit = violation.kind === 'runaway';
  const isStall = violation.kind === 'stalled';
  return {
    violation: { n, rule, message, ...(isLimit && { isLimit }), ...(isStall && { isStall }) },
  };
}

/** A cluster like that of the lab's first scenario, without its requests and faults. Its size can be changed. */
export async function freshCluster(
  lab: LiveLab,
  subject: Subject,
  { nodes: size, seed = 1 }: { readonly nodes?: number; readonly seed?: number | string },
): Promise<Extract<Opening, { kind: 'cluster' }>> {
  const [first] = lab.scenarios;
  if (first === undefined) throw new RangeError('the lab has no scenario to take its nodes from');
  const { outline } = await scenarioOutline(lab, subject, { kind: 'scenario', id: first.id });
  const { nodes } = outline.spec;
  return {
    kind: 'cluster',
    spec: { nodes: size === undefined ? nodes : sized(nodes, size), seed },
  };
}

/** Changes the number of nodes of the most common role. */
function sized(nodes: ManualSpec['nodes'], size: number): ManualSpec['nodes'] {
  const counts = new Map<string, number>();
  for (const role of Object.values(nodes)) counts.set(role, (counts.get(role) ?? 0) + 1);
  const [common = ''] = [...counts].toSorted(([, one], [, other]) => other - one)[0] ?? [];
  const members = Object.entries(nodes).filter(([, role]) => role === common);
  const others = Object.entries(nodes).filter(([, role]) => role !== common);
  const name = /^(\D+)\d+$/.exec(members[0]?.[0] ?? '')?.[1] ?? 'n';
  const grown = Array.from({ length: Math.max(1, size) }, (_, at) => [
    members[at]?.[0] ?? `${name}${at + 1}`,
    common,
  ]);
  return Object.fromEntries([...grown, ...others]) as ManualSpec['nodes'];
}
