import { resolve, sep } from 'node:path';
import { bundleSubject, realmScript } from '../subject/bundle.ts';
import { type Evaluated, Realm } from '../subject/context.ts';
import { bundleCode, hostingOf, sourceOf, type SubjectSource } from '../subject/load.ts';
import { contractOf } from '../subject/load-subject.ts';
import { subjectFor } from '../subject/subject-for.ts';
import type { Subject } from '../subject/subject.ts';
import { LineLog } from './line-log.ts';
import { ProbedSource, PROBES, type Probes } from './probed-source.ts';

/** The code of a lab whose statements are followed. */
export interface ProbedCode {
  readonly labDir: string;
  readonly source: SubjectSource;
}

/** Probes that do nothing, while a bundle is evaluated for the first time. */
const IDLE = '{ enter() {}, leave() {}, at() {}, value: (slot, value) => value }';

/** Loads code that reports its statements. The log keeps those of the events or calls with these numbers. */
export async function loadProbed(
  options: ProbedCode,
  numbers: readonly number[],
): Promise<{ probed: Subject; log: LineLog }> {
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
  const log = new LineLog(source.statements, numbers);
  const evaluate = `(console) => ({ ...(${bundle.code}\n)(console), probes: ${PROBES} })`;
  const code = new Realm(await realmScript()).load(
    `((${PROBES}) => ${evaluate})(${IDLE})`,
    bundle.filename,
    (evaluated) => Object.assign((evaluated as Evaluated & { probes: Probes }).probes, log.probes),
  );
  return { probed: subjectFor(await hostingOf(bundled, code)), log };
}
