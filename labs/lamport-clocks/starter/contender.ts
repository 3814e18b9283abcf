import type { NodeId, RequestId, TimerName } from '@netsplit/simulator/node';
import type { MutexOutputs, Use, Used } from '../contract.ts';
import { LinkedNode, type MutexMessage, type Stamp } from '../given.ts';

// Part C. Run `npx netsplit test lamport-clocks C` after each step and read what it says. You will want
// `compare` of part A: import it from ./process.ts.

export class Contender extends LinkedNode<MutexMessage, Use, Used, MutexOutputs> {
  time = 0;
  /** The requests known here that are not released. */
  queue: Stamp[] = [];
  // For rule 5 you have to know what you have heard of each other process. What exactly?
  // And of your own users: which wait, for how long each wants to stay, and whether one is inside.

  override onRequest(id: RequestId, request: Use): void {
    // Step 1, rule 1: an event. Tell all others, and remember it yourself:
    //   this.transmitToAll({ kind: 'request', time: this.time });
    // Step 3: perhaps you may enter at once. When?
  }

  override onDelivery(from: NodeId, message: MutexMessage): void {
    // Every message moves the clock (part A), and tells its sender's time.
    // Step 2, rule 2: a request is put into the queue and acknowledged:
    //   this.transmit(from, { kind: 'acknowledge', time: this.time });
    // Step 4, rule 4: a release takes the request out.
    // Step 3, rule 5: after each message, look whether you may enter now:
    //   this.output('entered', { time: … });   // the time of the request that is granted
    //   this.setTimer('leave', forMs);
  }

  override onAlarm(name: TimerName): void {
    // Step 4, rule 3: the user is done. Tell the others, output it, and respond:
    //   this.output('left', { time: … });   // the same time as in 'entered'
    //   this.respond(id, { kind: 'used' });
  }
}
