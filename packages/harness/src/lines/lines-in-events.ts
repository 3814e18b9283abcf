import { resolve, sep } from 'node:path';
import { replay, type Replay } from '../report/replay.ts';
import { bundleSubject, realmScript } from '../subject/bundle.ts';
import { type Evaluated, Realm } from '../subject/context.ts';
import { bundleCode, hostingOf, sourceOf, type SubjectSource } from '../subject/load.ts';
import { contractOf } from '../subject/load-subject.ts';
import { subjectFor } from '../subject/subject-for.ts';
import type { Subject } from '../subject/subject.ts';
import { type EventLines, LineLog } from './line-log.ts';
import { ProbedSource, PROBES, type Probes } from './probed-source.ts';

/** The recorded run and the code of {@link linesInEvents}. */
export interface LinesOptions {
  /** The text of a trace. */
  readonly trace: string;
  /** The numbers of the events. */
  readonly events: readonly number[];
  readonly labDir: string;
  readonly source: SubjectSource;
  /** The same code, loaded. It runs all clusters of the test but the recorded one. */
  readonly subject: Subject;
  /** The tests and scenarios of the lab. */
  readonly origins: Parameters<typeof replay>[2];
}

/** Probes that do nothing, while a bundle is evaluated for the first time. */
const IDLE = '{ enter() {}, leave() {}, at() {}, value: (slot, value) => value }';

/**
 * Runs a recorded run again, and returns the statements that the code's own files ran in some of its events. If the run goes
 * another way, the events after the first difference are not those of the recording.
 *
 * @throws {NotReplayable}
 * @throws {SubjectError}
 */
export async function linesInEvents(
  options: LinesOptions,
): Promise<{ readonly events: readonly EventLines[]; readonly replay: Replay }> {
  const { trace, subject, origins } = options;
  const { probed, log } = await loadProbed(options);
  const followed: Subject = {
    ...subject,
    cluster: (spec, place) => {
      // Only the recorded cluster has a scheduler that replays.
      if (place?.scheduler?.(place.ordinal) === undefined) return subject.cluster(spec, place);
      const cluster = probed.cluster(spec, place);
      log.present = () => cluster.eventCount;
      return cluster;
    },
  };
  const outcome = await replay(trace, followed, origins);
  return { events: log.events, replay: outcome };
}

async function loadProbed(options: LinesOptions): Promise<{ probed: Subject; log: LineLog }> {
  const labDir = resolve(options.labDir);
  const contract = await contractOf(labDir);
  const own = { labDir, source: options.source, contract, checks: new Map() };
  const bundled = await bundleCode(own);
  const plain = await sourceOf(own);
  const source = new ProbedSource();
  const files = new Map(plain.files);
  for (const [path, file] of files) {
    if (path.startsWith(plain.sourceDir + sep))
      files.set(path, { ...file, text: source.rewrite(file) });
  }
  const functions = contract.functions ?? [];
  const bundle = await bundleSubject({ ...plain, files }, bundled.classNames, functions, false);
  const log = new LineLog(source.statements, options.events);
  const evaluate = `(console) => ({ ...(${bundle.code}\n)(console), probes: ${PROBES} })`;
  const code = new Realm(await realmScript()).load(
    `((${PROBES}) => ${evaluate})(${IDLE})`,
    bundle.filename,
    (evaluated) => Object.assign((evaluated as Evaluated & { probes: Probes }).probes, log.probes),
  );
  return { probed: subjectFor(await hostingOf(bundled, code)), log };
}
