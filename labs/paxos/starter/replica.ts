import { Node, type NodeId, type TimerName } from '@netsplit/simulator/node';
import type { Outputs } from '../contract.ts';
import type { Message } from './log-messages.ts';

// Part B. A replica is proposer, acceptor and learner for every slot of the log.

export class Replica extends Node<Message, never, never, Outputs> {
  override onStart(): void {
    // Step 1: wait for a leader: this.setTimer('leader', …) with a random time.
  }

  override onTimer(timer: TimerName): void {
    // Step 1: nobody leads. Ask all replicas to promise a ballot of yours, for all slots at once.
  }

  override onMessage(from: NodeId, message: Message): void {
    // Step 2: a leader has each command accepted for the next slot.
    // Step 3: every replica applies the chosen commands in the order of the slots:
    //   const result = perform(this.store, command);
    //   this.output('applied', { slot, command, result });
    // and the leader answers the client.
    // Step 9: output each command that you accept, and each that you take for chosen:
    //   this.output('accepted', { slot, command });
    //   this.output('chosen', { slot, command });
  }
}
