import { Node, type NodeId, type RequestId, type TimerName } from '@netsplit/simulator/node';
import type { Outputs, Request, Response } from '../contract.ts';

// Parts C and D have files of their own.
export { ChainClient, ChainMaster, ChainServer } from './chain.ts';
export { RegisterClient, RegisterServer } from './register.ts';

// '../given.ts' has names and times: VIEW_SERVICE, PING_EVERY_MS, DEAD_AFTER_MS.
// Ten lines at a time: run `npx netsplit test primary-backup A` after each step and read its report.

interface View {
  /** 0 before the first view. */
  readonly number: number;
  readonly primary: NodeId | null;
  readonly backup: NodeId | null;
}

/** From a server to the view service. The fields are yours: A7 needs one more, and part B another one. */
interface Ping {
  readonly kind: 'ping';
  /** The view that this server knows: with it, a primary acknowledges its view. */
  readonly view: number;
}

/** From the view service to the server or client that asked. */
interface CurrentView {
  readonly kind: 'view';
  readonly view: View;
}

type Message = Ping | CurrentView;

/** Part A: decides which server is primary, and which is backup. */
export class ViewService extends Node<Message, never, never, Outputs> {
  view: View = { number: 0, primary: null, backup: null };
  // What has to be known of each server, to say later whether it is alive? Keep it here, by its name:
  // heard = new Map<NodeId, …>();

  override onStart(): void {
    // Part A, step 2: set a timer. Silence makes no noise: somebody has to look for it.
  }

  override onMessage(from: NodeId, message: Message): void {
    // Part A, step 1: the first server that pings is the primary of the first view. Tell the world:
    //   this.output('view', { number, primary, backup });
    // and answer every ping with the present view:
    //   this.send(from, { kind: 'view', view: this.view });
    // Part A, step 3: is this ping from the primary, and does it know the present view? Then the next one may begin.
  }

  override onTimer(timer: TimerName): void {
    // Part A, step 2: which server was silent for DEAD_AFTER_MS? Does that call for another view?
  }
}

/** Part A: pings. Part B: serves as primary, or follows as backup. */
export class Server extends Node<Message, never, never, Outputs> {
  view: View = { number: 0, primary: null, backup: null };

  override onStart(): void {
    // Part A, step 1: send the first ping, and set a timer for the next one:
    //   this.send(VIEW_SERVICE, { kind: 'ping', view: this.view.number });
    //   this.setTimer('ping', PING_EVERY_MS);
  }

  override onMessage(from: NodeId, message: Message): void {
    // Part A, step 1: remember the view, if it is newer than the one that this server knows.
    // Part B, step 1: as primary, perform the command of a client, and answer it.
    // Part B, step 2: as backup, take over the state of the primary, then perform the commands that it forwards.
  }

  override onTimer(timer: TimerName): void {
    // Part A, step 1: ping again.
  }
}

/** Part B: has commands done by the primary, whichever server that is. */
export class Client extends Node<Message, Request, Response> {
  override onRequest(id: RequestId, request: Request): void {
    // Part B, step 1: ask the view service for the view, and send the command to its primary. When the answer comes:
    //   this.respond(id, { kind: 'done', result });
  }
}
