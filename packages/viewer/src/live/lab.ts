import type { LabTest, ManualSpec, Scenario, Subject } from '@netsplit/harness';

/** The parts of a lab that a live session needs: its code, scenarios and tests, and the student's files. */
export interface LiveLab {
  readonly title: string;
  readonly subject: Subject;
  readonly scenarios: readonly Scenario[];
  readonly tests: readonly LabTest[];
  /** Parts that the student has not reached. Their rules are not checked. */
  readonly laterParts?: readonly string[];
  /** Loads the current code. @throws {Error} with a readable reason if the code cannot be loaded */
  reload(): Promise<Subject>;
  /** Calls `changed` whenever the code was saved, until the returned function is called. */
  watch(changed: () => void): () => void;
  /** Saves a session under this name. Returns a sentence for the user that says where. */
  save(name: string, text: string): Promise<string>;
}

/** The run that a session begins with. */
export type Opening =
  | { readonly kind: 'scenario'; readonly id: string; readonly seed?: number | string }
  | { readonly kind: 'cluster'; readonly spec: ManualSpec }
  /** The cluster of a test that failed. */
  | {
      readonly kind: 'test';
      readonly id: string;
      readonly seed: number;
      readonly case?: unknown;
      readonly cluster: number;
    };
