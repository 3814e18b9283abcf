import { IntakeRefused, shownName } from './refusal.ts';

/** The limit of Linux for one part of a path. */
const NAME_BYTES = 255;

/** An archive can hold paths that no disk can, and the grader writes a solution to a disk. @throws {IntakeRefused} */
export function expectWritable(paths: readonly string[]): void {
  for (const path of paths) {
    if (path.split('/').some((name) => Buffer.byteLength(name) > NAME_BYTES)) {
      throw new IntakeRefused('odd-name', `The name ${shownName(path)} is too long.`);
    }
    if (paths.some((other) => other.startsWith(`${path}/`))) {
      throw new IntakeRefused('twice', `${shownName(path)} is both a file and a folder.`);
    }
  }
}
