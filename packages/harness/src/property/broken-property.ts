import { type ClusterState, valueText } from '@netsplit/explorer';
import {
  AS_SEARCHED,
  dataOfFields,
  ManualScheduler,
  TraceText,
  TraceWriter,
} from '@netsplit/simulator';
import type { Cluster } from '../cluster/cluster.ts';
import type { Subject } from '../subject/subject.ts';
import { traceAbout } from '../subject/trace-about.ts';
import type { BrokenProperty, Exploration, PlayedCluster } from './exploration.ts';
import type { Protocol } from '../contract/contract.ts';
import { playOut, withCopies } from './guided-run.ts';
import { SearchedInputs } from './searched-inputs.ts';
import { listed } from '../report/words/listed.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import type { Origin } from '../report/recording/record.ts';
import { TestExecution } from '../testing/test-execution.ts';
import { UNMET_WORDS } from '../contract/unmet-words.ts';
import { type Tick, Violated } from '../contract/violation.ts';

/**
 * Plays the run that breaks a property in a cluster, so that it can be reported, recorded and viewed, and ends it with the violation.
 * For a property that no run ever meets, only the start is played.
 *
 * @throws {Violated} always
 */
export async function playBroken<P extends Protocol>(
  subject: Subject<P>,
  played: PlayedCluster<P>,
  broken: BrokenProperty,
  {
    violates,
    properties = [],
    advice = properties.find(({ name }) => name === broken.name)?.advice,
  }: {
    readonly violates: string;
    readonly properties?: Exploration['properties'];
    readonly advice?: string;
  },
): Promise<never> {
  const steps = stepsOf(broken);
  const { cluster, ticks } = await play(subject, played, broken);
  const at = {
    event: cluster.eventCount,
    atMs: cluster.nowMs,
    ...(advice !== undefined && { advice }),
    ...(ticks.length > 0 && { ticks }),
  };
  // A test states one rule. If it checks several, only the property's own name is sure to be the broken one.
  const hasSeveral = properties.filter(({ kind }) => kind !== 'sometimes').length > 1;
  const rule = hasSeveral ? broken.name : violates;
  const sentence = `${sentenceOf(broken)}${otherStateNote(cluster, steps.at(-1)?.state)}`;
  throw broken.kind === 'sometimes'
    ? new Violated({ kind: 'expectation', isNeverMet: true, sentence, ...at }, 0)
    : new Violated({ kind: 'invariant', rule, sentence, ...at }, 0);
}

async function play<P extends Protocol>(
  subject: Subject<P>,
  played: PlayedCluster<P>,
  broken: BrokenProperty,
): Promise<{ readonly cluster: Cluster<P>; readonly ticks: readonly Tick[] }> {
  const { nodes, network, tickMs, draws, seed } = played;
  const scheduler = new ManualScheduler();
  const inputs =
    seed === AS_SEARCHED ? new SearchedInputs(draws, tickMs, broken.startChoices) : undefined;
  const cluster = subject.cluster({
    nodes,
    network: { delayMs: 0, fifo: network === 'fifo' },
    scheduler,
    ...(seed !== undefined && { seed }),
    ...(inputs !== undefined && { inputs }),
  });
  const steps = stepsOf(broken);
  const ticks: Tick[] = [];
  await playOut(
    cluster,
    scheduler,
    network === 'set' ? withCopies(steps) : steps,
    played,
    (action) => {
      if (action.kind === 'tick') ticks.push({ afterEvent: cluster.eventCount, ms: tickMs ?? 1 });
      inputs?.begin(action);
    },
  );
  return { cluster, ticks };
}

/** The steps of a run, with the one that closes its loop. */
function stepsOf({ run }: BrokenProperty): NonNullable<BrokenProperty['run']>['steps'] {
  const { steps = [], closingStep } = run ?? {};
  return closingStep === undefined ? steps : [...steps, closingStep];
}

/**
 * The run that breaks a property, as a trace: `netsplit view` opens it where it fails, and `netsplit replay` plays it again on the
 * current code.
 */
export async function recordBroken(
  test: LabTest,
  subject: Subject,
  cluster: PlayedCluster,
  broken: BrokenProperty,
): Promise<string> {
  const { nodes, requests, network, tickMs, draws, faults } = cluster;
  const { kind, name, why, run, startChoices } = broken;
  const played = {
    nodes,
    requests,
    network,
    tickMs,
    draws,
    ...(faults?.disk !== undefined && { faults: { disk: faults.disk } }),
    seed: AS_SEARCHED,
  };
  const origin: Origin = {
    kind: 'exploration',
    test: test.id,
    cluster: played,
    broken: {
      kind,
      name,
      why,
      startChoices,
      ...(run === undefined
        ? {}
        : {
            run: { steps: stepsOf(broken).map(({ action }) => ({ action })), loopsTo: run.loopsTo },
          }),
    },
  };
  const text = new TraceText();
  const about = traceAbout(subject, origin);
  const recorder = (): TraceWriter => new TraceWriter(text, about);
  const properties = test.exploration?.cluster.properties;
  const violates = test.exploration?.violates ?? test.title;
  const session = new TestExecution({ ...test, violates }, subject, { seed: 1, runs: 1, recorder });
  try {
    await session.attempt(() =>
      playBroken(session.subject(), played, broken, { violates, properties }),
    );
  } catch (thrown) {
    if (!(thrown instanceof LabFailure)) throw thrown;
  }
  return text.toString();
}

function sentenceOf(broken: BrokenProperty): string {
  const { kind, name, why, run } = broken;
  if (kind === 'always') return why ?? `${UNMET_WORDS.always.said}${name}`;
  if (kind === 'sometimes') return `${UNMET_WORDS.sometimes.said}${name}`;
  const steps = stepsOf(broken).length - 1;
  const end =
    run?.loopsTo === undefined
      ? 'here a run ends, because no further step is due within the limits of the search'
      : `here a run goes round for ever: all is as it was after step ${run.loopsTo} of ${steps}`;
  return `${UNMET_WORDS.eventually.said}${name}; ${end}`;
}

/**
 * A note if the cluster came to another state than the search. Its nodes may read other times and random numbers, so numbers alone
 * make no difference.
 */
function otherStateNote(
  cluster: Pick<Cluster, 'inspect'>,
  state: ClusterState | undefined,
): string {
  if (state === undefined) return '';
  const others = Object.entries(state.nodes).filter(([id, { isUp, fields, failed }]) => {
    if (failed !== undefined) return false;
    const now = cluster.inspect(id);
    if (now === undefined || !isUp) return isUp !== (now !== undefined);
    return withoutNumbers(valueText(dataOfFields(now))) !== withoutNumbers(valueText(fields));
  });
  if (others.length === 0) return '';
  const names = listed(others.map(([id]) => id));
  return `. The events below may not show this: ${names} went another way there than in the search, because of a clock, a random number or state outside of fields`;
}

function withoutNumbers(text: string): string {
  return text.replaceAll(/\d+(\.\d+)?(e[+-]?\d+)?/g, '#');
}
