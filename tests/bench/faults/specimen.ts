import type { LabTest, Subject } from '@netsplit/harness';

/** A small protocol with a property that leaves the operations, the network and the number of faults to the defaults. */
export interface Specimen<Mistake extends string = string> {
  readonly name: string;
  readonly property: LabTest;
  /** The same rule in a small cluster, with the default limit of states. */
  readonly exploration?: LabTest;
  readonly mistakes: readonly Mistake[];
  /** Without a mistake, the protocol is right. */
  subject(mistake?: Mistake): Subject;
}
