import { nameOf, type Trace, type TraceEvent } from '@netsplit/simulator';
import type { Asked } from '../events/heartbeats.ts';
import { requestIn } from '../words/named.ts';
import type { Delivery } from '../events/sent.ts';
import type { Stall } from './stall-explanation.ts';
import { isSame } from '../words/values.ts';

/** This many equal messages show that their sender waits for a reply. */
const OFTEN = 3;

const CRASH_TAKES = 'A crash takes the fields, the timers and all writes that are not synced.';

/** Explains a stall in which a node restarted while a request was open, has sent nothing since, and has no timer. */
export function afterRestart(asked: Asked, restart: TraceEvent, trace: Trace): Stall {
  const { node } = asked;
  const restarted = `${node} restarted at #${restart.n} while ${requestIn(asked, trace)} was open`;
  const heard = trace.events.filter(
    (event): event is Delivery =>
      event.kind === 'message' && event.node === node && event.n > restart.n,
  );
  const last = heard.at(-1);
  const copies = heard.filter(
    ({ from, message }) => from === last?.from && isSame(message, last.message),
  );
  const [first] = copies;
  if (first === undefined || copies.length < OFTEN) {
    return {
      at: restart,
      events: [asked],
      conclusion: `${restarted}. It has sent nothing since, and has no timer`,
      advice: `${CRASH_TAKES} Let ${node} write and sync its open work before it sends anything for it, and take that work up again in onStart.`,
    };
  }
  // A protocol may let a node forget its open work, as long as it answers those that ask about it.
  const name = nameOf(first.message);
  return {
    at: first,
    events: [restart, asked],
    conclusion: `${restarted}. Since then it has got ${name} from ${first.from} ${copies.length} times, and has sent nothing`,
    advice: `${CRASH_TAKES} What should ${node} reply to this ${name} after a restart? Either it can reply without what it has lost, or it has to write and sync that first.`,
  };
}
