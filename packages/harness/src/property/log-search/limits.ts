import type { Subject } from '../../subject/subject.ts';
import type { RunOptions } from '../../testing/test-run.ts';
import type { LogScene, SceneStage } from './log-scene.ts';

/** The limits of one search of a scene. */
export interface Limits {
  /** The most states of a stage that has tried all runs of `steps` steps so far. */
  readonly statesOf: (stage: SceneStage, steps: number) => number;
  /** Multiplies the limits of the search's `Effort`. */
  readonly effortScale: number;
}

/** If a user asks for more states than this, the limits of the effort grow with them. */
const STATES_OF_USUAL_EFFORT = 10_000;

/** A stage may take this many states to reach its `steps`. They take about ten seconds, and up to this many times the usual effort. */
const STATES_TO_REACH_STEPS = 150_000;
const EFFORT_TO_REACH_STEPS = 6;

export function limitsOf(
  { stages }: LogScene,
  { isRemote = false }: Subject,
  { states: asked, maxStates = Infinity }: RunOptions,
): Limits {
  const mayGoOn = ({ steps }: SceneStage, tried: number): boolean =>
    !isRemote && tried < (steps ?? 0);
  const ownScale = stages.some((stage) => mayGoOn(stage, 0)) ? EFFORT_TO_REACH_STEPS : 1;
  return {
    statesOf: (stage, steps) => {
      const own = Math.max(stage.states ?? 0, mayGoOn(stage, steps) ? STATES_TO_REACH_STEPS : 0);
      return Math.min(asked ?? own, maxStates);
    },
    effortScale: Math.max(ownScale, (asked ?? 0) / STATES_OF_USUAL_EFFORT),
  };
}
