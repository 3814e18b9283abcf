// A crash between two handlers cannot show that a node sends first and syncs afterwards. Random crashes seldom hit that place.

import type { Fault } from '@netsplit/simulator';
import type { Cluster } from '../cluster/cluster.ts';
import type { Act } from '../contract/act.ts';
import type { Subject } from '../subject/subject.ts';
import { explainedTest } from './explained.ts';
import { LabFailure, withVariation } from './lab-failure.ts';
import type { LabTest } from './lab-test.ts';
import type { RunOptions, RunReport } from './test-run.ts';

/** A further crash in one of an example's clusters. */
interface Interruption {
  readonly cluster: number;
  readonly crash: Crash;
  /** The crash comes after the handler's last effect, so no sync is late for it. */
  readonly isAfterHandler?: true;
}

type Crash = Extract<Fault, { kind: 'crash' }>;

/** A crash just before a sync, and one at the end of the same handler. */
interface Place {
  readonly beforeSync: Interruption;
  readonly afterHandler: Interruption;
}

/** Each one costs a run of the whole example. */
const MOST_INTERRUPTIONS = 24;
const DOWN_MS = 0.5;
const OUTWARD: ReadonlySet<Act['kind']> = new Set(['sent', 'responded', 'output']);

const ADVICE =
  'A crash may strike between any two calls of a handler. Look at what left the node in that event, and at what the node knew after its restart. Save and sync first, and only then send, answer or output.';

/**
 * Makes an example also catch a sync that comes too late. If a handler sends, answers or outputs before a sync, the example runs
 * again, and that node crashes just before the sync and restarts at once. It tries the first 24 such places, of nodes that
 * the example crashes later.
 *
 * Only a broken invariant fails these runs, because the crash may upset the example's own expectations. So all its invariants must
 * hold under crashes. Choose an example that fails code which does not save at all. Apply this function after `explained`.
 */
export function withCrashesBeforeSyncs(example: LabTest): LabTest {
  const run: LabTest['run'] = async (subject, options) => {
    const { recorder, scheduler, ...unwatched } = options;
    // Mended code would get no further crash, and its replay would differ long before the mended handler.
    if (scheduler !== undefined && options.case !== undefined) {
      return interrupted(example, options.case as Interruption).run(subject, options);
    }
    const isWatched = recorder !== undefined || scheduler !== undefined;
    const rehearsal = await rehearse(example, subject, unwatched).catch((thrown: unknown) => {
      if (!isWatched || !(thrown instanceof LabFailure)) throw thrown;
    });
    const breaks = (one: Interruption): Promise<boolean> =>
      breaksAnInvariant(interrupted(example, one), subject, unwatched);
    for (const { beforeSync, afterHandler } of rehearsal?.places ?? []) {
      if (!(await breaks(beforeSync))) continue;
      // Any crash of that node may lead the run to another mistake. The sync is then not to blame.
      const shown = (await breaks(afterHandler)) ? afterHandler : beforeSync;
      return interrupted(example, shown)
        .run(subject, options)
        .catch((thrown: unknown) => {
          throw thrown instanceof LabFailure ? withVariation(thrown, shown) : thrown;
        });
    }
    return isWatched || rehearsal === undefined ? example.run(subject, options) : rehearsal.report;
  };
  return { ...example, run };
}

async function rehearse(
  example: LabTest,
  subject: Subject,
  options: RunOptions,
): Promise<{ report: RunReport; places: readonly Place[] }> {
  const clusters: Cluster[] = [];
  const cluster: Subject['cluster'] = (spec, place) => {
    const made = subject.cluster(spec, place);
    clusters.push(made);
    return made;
  };
  const report = await example.run({ ...subject, cluster }, options);
  const places = clusters.flatMap(({ acts }, ordinal) =>
    lateSyncs(acts).map(({ crash, handler }): Place => ({
      beforeSync: { cluster: ordinal, crash },
      afterHandler: {
        cluster: ordinal,
        crash: { ...crash, afterEffects: handler.effects },
        isAfterHandler: true,
      },
    })),
  );
  return { report, places: places.slice(0, MOST_INTERRUPTIONS) };
}

/** A sync that follows a message, an answer or an output of the same handler. */
interface LateSync {
  readonly crash: Crash;
  /** The count of all its effects, also of those after the sync. */
  readonly handler: { readonly effects: number };
}

function lateSyncs(acts: readonly Act[]): LateSync[] {
  const syncs: LateSync[] = [];
  const lastCrash = new Map(
    acts.filter(({ kind }) => kind === 'crashed').map(({ node, event }) => [node, event]),
  );
  let handler = { event: 0, effects: 0, hasSpoken: false };
  for (const { kind, event, node, atMs } of acts) {
    if (event >= (lastCrash.get(node) ?? 0)) continue;
    if (event !== handler.event) handler = { event, effects: 0, hasSpoken: false };
    if (kind === 'synced' && handler.hasSpoken) {
      const afterEffects = handler.effects;
      syncs.push({
        handler,
        crash: { kind: 'crash', atMs, node, afterEffects, ignoreTimers: true, forMs: DOWN_MS },
      });
      handler.hasSpoken = false;
    }
    handler.hasSpoken ||= OUTWARD.has(kind);
    if (OUTWARD.has(kind) || kind === 'wrote' || kind === 'synced') handler.effects += 1;
  }
  return syncs;
}

function interrupted(example: LabTest, interruption: Interruption): LabTest {
  const { cluster: ordinal, crash, isAfterHandler = false } = interruption;
  const run: LabTest['run'] = (subject, options) => {
    const cluster: Subject['cluster'] = (spec, place) =>
      subject.cluster(
        place?.ordinal === ordinal ? { ...spec, faults: [...(spec.faults ?? []), crash] } : spec,
        place,
      );
    return example.run({ ...subject, cluster }, options);
  };
  if (isAfterHandler) return { ...example, run };
  return explainedTest({ ...example, run }, ({ acts }) => {
    const struck = acts.find(
      ({ kind, node, atMs }) => kind === 'crashed' && node === crash.node && atMs >= crash.atMs,
    );
    if (struck === undefined) return undefined;
    const sentence = `The test passes without the crash of ${crash.node} inside #${struck.event}`;
    return { sentence, advice: ADVICE };
  });
}

async function breaksAnInvariant(
  scene: LabTest,
  subject: Subject,
  options: RunOptions,
): Promise<boolean> {
  try {
    await scene.run(subject, options);
    return false;
  } catch (thrown) {
    if (!(thrown instanceof LabFailure)) throw thrown;
    return thrown.violation.kind === 'invariant';
  }
}
