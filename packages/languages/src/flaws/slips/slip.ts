// Lines that a language accepts, but that do not do what their writer means. They fail a test far from their place.

import type { Language } from '../../language.ts';
import type { CodeLine, OwnCode } from '../own-code.ts';
import { GO_SLIPS } from './go.ts';
import { PYTHON_SLIPS } from './python.ts';

/** Says what is wrong with a line. It stays silent in doubt, because its advice comes before that of the test. */
type Slip = (line: CodeLine, program: OwnCode) => string | undefined;

/** The compiler of Rust refuses such lines. */
const SLIPS: Readonly<Record<Language, readonly Slip[]>> = {
  python: PYTHON_SLIPS,
  go: GO_SLIPS,
  rust: [],
};

/** Describes the first slip in a program. */
export function slipIn(program: OwnCode): string | undefined {
  for (const slip of SLIPS[program.language]) {
    for (const line of program.lines) {
      const why = slip(line, program);
      if (why !== undefined) return `First look at ${line.place}: ${why}`;
    }
  }
  return undefined;
}
