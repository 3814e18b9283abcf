import type { Context } from './command.ts';
import { InputError } from './errors.ts';
import { OWN_CLONE } from './workspace/own-course.ts';

/** Limits the copies of the course in which a command works. */
export interface Availability {
  /** Needs something that a handout to students does not contain. */
  readonly forStaff?: boolean;
  /** Copies the sources, which an installed package does not contain. */
  readonly needsClone?: boolean;
}

/** @throws {InputError} if the command `name` does not work in this copy of the course */
export function refuseIfUnavailable(
  name: string,
  { forStaff, needsClone }: Availability,
  context: Context,
): void {
  if (forStaff === true && context.desk.handout?.staff === false) {
    throw new InputError(
      `netsplit ${name} is for instructors. It does not work in a handout.`,
      'Run it in the course that the handout was made from.',
    );
  }

  if (needsClone === true && OWN_CLONE === undefined) {
    throw new InputError(
      `netsplit ${name} works in a clone of Netsplit only.`,
      'Clone the repository, and type it there.',
    );
  }
}
