import { invariant } from '@netsplit/harness';
import type { Saga, Transactions } from '../../contract.ts';
import { COORDINATOR } from '../../given.ts';
import { allAnswered, type Run } from '../run.ts';

/** The effects of one saga so far. The first `performed` steps were performed, and the first `inEffect` are not compensated. */
interface Course {
  readonly id: string;
  readonly steps: Saga['steps'];
  performed: number;
  inEffect: number;
  answer?: string;
  /** The event of the coordinator's last restart since the request. */
  restart?: number;
}

type Wrong = readonly [sentence: string, advice: string] | undefined;

const ONCE =
  'A service syncs the state of its step to disk, and only repeats its reply when a message comes again.';
const STAYS_CLOSED =
  'The service had compensated this step. It keeps a synced record of that compensation, and refuses each later copy of the step. A record that is deleted or reset looks like a new saga.';
const LATE =
  'A step without a reply may still happen. Compensate that step first, and let its service record the compensation on disk and refuse the step if it comes later.';
const IN_TURN =
  'Wait for the reply to the present command before you go on. A late reply of another service, or to the step instead of its compensation, does not count.';
const NEVER_GIVE_UP = 'Repeat a compensation until it has its reply, however long that takes.';
const AFTER_A_RESTART =
  'A crash may lose a reply, so the last step that the coordinator asked for may be in effect although the journal does not say so.';

function perform(course: Course, node: string): Wrong {
  const { id, steps, performed, inEffect, answer } = course;
  const at = steps.findIndex(({ service }) => service === node);
  const did = `${node} performed its step of ${id}`;
  if (steps[at]?.isPossible !== true)
    return [`${did}, which is not possible`, 'A service refuses a step whose isPossible is false.'];
  if (at < performed) return [`${did} a second time`, at < inEffect ? ONCE : STAYS_CLOSED];
  if (answer !== undefined || inEffect < performed)
    return [`${did} after the saga had turned back`, LATE];
  if (at > performed)
    return [`${did} before ${steps[performed]?.service} had performed its own`, IN_TURN];
  course.performed += 1;
  course.inEffect += 1;
  return undefined;
}

function compensate(course: Course, node: string): Wrong {
  const { id, steps, performed, inEffect, answer, restart } = course;
  const restarted = restart === undefined ? '' : `. c1 had restarted in #${restart}`;
  const at = steps.findIndex(({ service }) => service === node);
  const did = `${node} compensated its step of ${id}`;
  if (at < 0 || at >= performed)
    return [
      `${did}, which it had not performed`,
      steps[at]?.isPossible === false
        ? 'A refusal may be lost, so a compensation may come for a refused step. There is nothing to undo: reply, and output nothing.'
        : 'A compensation may overtake its step. Then there is nothing to undo: record it, and output nothing.',
    ];
  if (at >= inEffect) return [`${did} a second time`, ONCE];
  if (answer !== undefined)
    return [
      `${did} after the answer '${answer}'${restarted}`,
      restart === undefined
        ? 'A saga that has its answer sends no more commands. Cancel its timers, and ignore its late replies.'
        : 'Sync the end of a saga to the journal before you answer. In onStart, leave a saga alone if the journal says that it has ended.',
    ];
  if (at < inEffect - 1)
    return [
      `${did} while the later step of ${steps[inEffect - 1]?.service} was in effect${restarted}`,
      `${restart === undefined ? '' : `${AFTER_A_RESTART} `}Compensate in reverse order, beginning with the step that got no reply. ${NEVER_GIVE_UP} ${IN_TURN}`,
    ];
  course.inEffect -= 1;
  return undefined;
}

function end(course: Course, answer: string): Wrong {
  const { id, steps, inEffect } = course;
  course.answer = answer;
  if (
    (answer === 'committed' && inEffect === steps.length) ||
    (answer === 'aborted' && inEffect === 0)
  )
    return undefined;
  const sentence = `c1 answered ${id} with '${answer}' while ${inEffect} of its ${steps.length} steps ${inEffect === 1 ? 'was' : 'were'} in effect`;
  if (answer === 'aborted') {
    return [
      `${sentence}: ${steps[inEffect - 1]?.service} has not output 'compensated'`,
      `A service outputs 'compensated' before it replies, and 'aborted' comes after the last such reply. A step without a reply needs a compensation too. ${NEVER_GIVE_UP} ${IN_TURN}`,
    ];
  }
  if (answer !== 'committed') return [sentence, "An answer is 'committed' or 'aborted'."];
  return inEffect < course.performed
    ? [
        sentence,
        'A saga that has turned back ends as aborted. Sync that turn before you send a compensation, and ignore a late reply to a step.',
      ]
    : [
        `${sentence}: ${steps[inEffect]?.service} has not output 'performed'`,
        `A service outputs 'performed' before it replies, and 'committed' needs such a reply for every step. A refusal is none. ${IN_TURN}`,
      ];
}

export const sagaOrder = invariant<Transactions>(
  'a saga performs its steps in order, each once, and compensates them in reverse order',
  (report) => {
    const courses = new Map<string, Course>();
    return (act) => {
      let wrong: Wrong;
      if (act.kind === 'requested' && act.request.kind === 'saga') {
        courses.set(act.id, { id: act.id, steps: act.request.steps, performed: 0, inEffect: 0 });
      } else if (act.kind === 'started' && act.node === COORDINATOR) {
        for (const course of courses.values()) course.restart = act.event;
      } else if (act.kind === 'responded') {
        const course = courses.get(act.id);
        wrong = course && end(course, act.response?.kind);
      } else if (
        act.kind === 'output' &&
        (act.output === 'performed' || act.output === 'compensated')
      ) {
        const course = courses.get(act.data?.saga);
        if (course === undefined)
          wrong = [
            `${act.node} names the unknown saga ${act.data?.saga}`,
            'The name of a saga is the id of its request.',
          ];
        else wrong = (act.output === 'performed' ? perform : compensate)(course, act.node);
      }
      if (wrong !== undefined) report(wrong[0], act, wrong[1]);
    };
  },
  {
    advice:
      'Journal each step before you ask for the next. A service remembers each step and compensation, because copies may arrive late and in any order.',
  },
);

/** Whether each saga has all of its steps in effect, or none. */
export function noneIsHalfDone(cluster: Run): boolean {
  if (!allAnswered(cluster)) return false;
  return cluster.operations.every(({ id, request, answered }) => {
    if (answered || request.kind !== 'saga') return true;
    const count = (kind: 'performed' | 'compensated') =>
      cluster.outputs(kind).filter(({ data }) => data?.saga === id).length;
    return [0, request.steps.length].includes(count('performed') - count('compensated'));
  });
}
