/** A place in the literature: a work of the readings catalogue, and a section of it. */
export interface Reading {
  /** The work's id in the catalogue: `lamport-1978`. */
  readonly work: string;
  /** The place in the work, in its own numbering: `§3`, `IR2`, `Figure 1`. */
  readonly section: string;
}

/** The reading of a test of one's own protocol, which cites nothing. */
export const NO_READING: Reading = { work: '', section: '' };
