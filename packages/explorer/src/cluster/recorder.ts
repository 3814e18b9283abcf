import type { EffectRecord, NodeContext } from '@netsplit/simulator';
import { RecordingContext, type Surroundings } from './recording-context.ts';

/** A node's context that records the effects of its handlers, and performs none. */
export interface Recorder extends NodeContext {
  /** The effects so far. The caller may remove them. */
  readonly effects: EffectRecord[];
  /** The index in `draws` that each random draw has taken. */
  readonly choices: readonly number[];
}

/** Makes the context for a node in a search of your own. Each random draw takes the first of `draws`. */
export function recorderIn(surroundings: Surroundings): Recorder {
  return new RecordingContext(surroundings, []);
}
