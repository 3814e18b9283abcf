import { resolve, sep } from 'node:path';
import { bundleSubject, realmScript } from '../subject/bundle.ts';
import type { SourceFile } from '../subject/check.ts';
import { type Evaluated, Realm } from '../subject/context.ts';
import { bundleCode, hostingOf, sourceOf, type SubjectSource } from '../subject/load.ts';
import { contractOf } from '../subject/load-subject.ts';
import { subjectFor } from '../subject/subject-for.ts';
import type { Subject } from '../subject/subject.ts';
import { LineLog } from './line-log.ts';
import { ProbedSource, PROBES } from './probed-source.ts';

/** The code of a lab whose statements are followed. */
export interface ProbedCode {
  readonly labDir: string;
  readonly source: SubjectSource;
}

/** Loads code that reports its statements. The log keeps those of the events or calls with these numbers. */
export async function loadProbed(
  options: ProbedCode,
  numbers: readonly number[],
): Promise<{ probed: Subject; log: LineLog }> {
  const source = new ProbedSource();
  const log = new LineLog(source, numbers);
  return { probed: await loadRewritten(options, (file) => source.rewrite(file), log.probes), log };
}

/** Loads code whose own files are rewritten. They find `probes` under the name {@link PROBES}. */
export async function loadRewritten(
  options: ProbedCode & { readonly edited?: ReadonlyMap<string, string> },
  rewrite: (file: SourceFile) => string,
  probes: object,
): Promise<Subject> {
  const labDir = resolve(options.labDir);
  const contract = await contractOf(labDir);
  const own = {
    labDir,
    source: options.source,
    edited: options.edited,
    contract,
    checks: new Map(),
  };
  const bundled = await bundleCode(own);
  const plain = await sourceOf(own);
  const files = new Map(plain.files);
  for (const [path, file] of files) {
    if (path.startsWith(plain.sourceDir + sep)) files.set(path, { ...file, text: rewrite(file) });
  }
  const functions = contract.functions ?? [];
  const bundle = await bundleSubject({ ...plain, files }, bundled.classNames, functions, false);
  // The probes do nothing while the bundle is evaluated for the first time.
  const idle = Object.keys(probes).map((name) => `${name}: (slot, value) => value`);
  const evaluate = `(console) => ({ ...(${bundle.code}\n)(console), probes: ${PROBES} })`;
  const code = new Realm(await realmScript()).load(
    `((${PROBES}) => ${evaluate})({ ${idle.join()} })`,
    bundle.filename,
    (evaluated) => Object.assign((evaluated as Evaluated & { probes: object }).probes, probes),
  );
  return subjectFor(await hostingOf(bundled, code));
}
