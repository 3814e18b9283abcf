import type { NodeStep } from './node-states.ts';
import { has, type SceneState } from './scene-states.ts';

/** The steps of the run to a state: all that change a node, and those of the others that send a message which arrives. */
export function neededSteps(last: SceneState): NodeStep[] {
  const steps = allSteps(last);
  const needed: NodeStep[] = [];
  let wanted = 0n;
  for (const { step, isMove, sendsFirst } of steps.toReversed()) {
    if (!isMove && (wanted & sendsFirst) === 0n) continue;
    needed.unshift(step);
    wanted |= step.needs;
  }
  return needed;
}

interface Taken {
  readonly step: NodeStep;
  readonly isMove: boolean;
  /** The messages that no earlier step has sent. */
  readonly sendsFirst: bigint;
}

/** A state keeps only the step that changed a node. This finds the replies after each again. */
function allSteps(last: SceneState): Taken[] {
  const states: SceneState[] = [];
  for (let at: SceneState | undefined = last; at !== undefined; at = at.before) states.unshift(at);
  const steps: Taken[] = [];
  let messages = 0n;
  const take = (step: NodeStep, isMove: boolean): void => {
    steps.push({ step, isMove, sendsFirst: step.sends & ~messages });
    messages |= step.sends;
  };
  for (const { step, nodes, messages: all } of states) {
    if (step !== undefined) take(step, true);
    const replies = nodes.flatMap((node) => node.replies);
    for (let before: bigint | undefined; messages !== before && !has(messages, all);) {
      before = messages;
      for (const reply of replies)
        if (has(messages, reply.needs) && !has(messages, reply.sends)) take(reply, false);
    }
  }
  return steps;
}
