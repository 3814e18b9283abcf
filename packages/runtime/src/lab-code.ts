import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { loadSubject, type RealLab, traceAbout } from '@netsplit/harness';
import { importLabFile } from '@netsplit/harness/host';
import type { NodeId, TraceAbout } from '@netsplit/simulator';
import { givenCode } from './bundles.ts';
import { LIMITS } from './limits.ts';
import type { NodeCode } from './protocol.ts';
import { RunRefused } from './run-refused.ts';

/** The nodes of a cluster with their compiled code, and the lab's rules for them. */
export interface LabCode {
  readonly lab: RealLab;
  readonly nodes: readonly {
    readonly id: NodeId;
    readonly role: string;
    readonly code: NodeCode;
  }[];
  readonly about: TraceAbout;
  /** Describes an error of a handler, with its line in the source. */
  explain(error: Error): string;
}

export function runsForReal(labDir: string): boolean {
  return existsSync(join(labDir, 'real.ts'));
}

/**
 * Loads a lab's `real.ts`, and the same bundle of its code that the tests run.
 *
 * @throws {RunRefused} for too many nodes
 * @throws {SubjectError} if the code cannot be loaded, or lacks a class
 */
export async function loadLabCode(
  options: Parameters<typeof loadSubject>[0] & { readonly size?: number },
): Promise<LabCode> {
  const { labDir } = options;
  const file = join(labDir, 'real.ts');
  const { real: lab } = await importLabFile<{ real: RealLab }>(file);
  if (lab === undefined) throw new TypeError(`${file} does not export \`real\`.`);
  const roles = Object.entries(lab.roles(options.size ?? lab.defaultSize));
  const total = roles.reduce((sum, [, count]) => sum + count, 0);
  if (total > LIMITS.processes) {
    throw new RunRefused(
      `This cluster of ${basename(labDir)} needs ${total} processes, and the limit is ${LIMITS.processes}.`,
      'Choose fewer with --nodes.',
    );
  }
  const subject = await loadSubject(options);
  const { code: loaded } = subject;
  const { contract, bundle } = loaded;
  const codeOf = async (role: string): Promise<NodeCode> => {
    if (contract.given?.[role] !== undefined) return givenCode(labDir, role);
    // Throws if the code does not export the role's class.
    loaded.factory(role);
    const classNames = [...new Set(Object.values(contract.roles))];
    const classIndex = classNames.indexOf(contract.roles[role] ?? '');
    return { code: bundle.code, filename: bundle.filename, classIndex };
  };
  const nodes = [];
  for (const [role, count] of roles) {
    const code = await codeOf(role);
    for (let n = 1; n <= count; n++) nodes.push({ id: `${role.charAt(0)}${n}`, role, code });
  }
  const explain = (error: Error): string => {
    const { message, place } = loaded.explain(error);
    return place === undefined ? message : `${message} (${place})`;
  };
  return { lab, nodes, about: traceAbout(subject), explain };
}
