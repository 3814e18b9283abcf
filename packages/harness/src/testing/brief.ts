import { brief as inTraces } from '@netsplit/simulator';

/** A value in a few words, as the events of a report show it. For a lab's tests, which import only types from the simulator. */
export function brief(value: unknown): string {
  return inTraces(value);
}
