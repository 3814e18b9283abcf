// The links of part B, ready-made for parts C to G. This file contains a solution of part B.

import { Node, type NodeId, type TimerName } from '@netsplit/simulator/node';

/** A message between nodes with ready-made links. An `ack` confirms all numbers smaller than `below`. */
export type LinkMessage<Payload> =
  | { readonly kind: 'data'; readonly number: number; readonly payload: Payload }
  | { readonly kind: 'ack'; readonly below: number };

/** One end of the links to and from another node. */
interface Link<Payload> {
  /** Payloads that are sent and not confirmed yet. The first of them has the number `confirmed + 1`. */
  unconfirmed: Payload[];
  confirmed: number;
  delivered: number;
  /** Whether a message has arrived since the last acknowledgement was sent. */
  owesWord: boolean;
}

const RESEND = 'link: resend to ';
const CONFIRM = 'link: confirm to ';
/** Twice ROUND_TRIP_MS of given.ts, which imports this file. */
const RESEND_AFTER_MS = 40;
/** One acknowledgement confirms all that arrives in this time. */
const CONFIRM_AFTER_MS = 5;

/**
 * A node with reliable FIFO links: its messages to another node arrive once and in the order of sending, provided
 * that every cut of the network ends. Send with `transmit`. `onDelivery` is called for each message that arrives.
 *
 * This class uses `onMessage` and `onTimer` itself. A class that extends it has `onDelivery` and `onAlarm` instead.
 */
export abstract class LinkedNode<
  Payload,
  Request = never,
  Response = never,
  Outputs = object,
> extends Node<LinkMessage<Payload>, Request, Response, Outputs> {
  links = new Map<NodeId, Link<Payload>>();

  /** Called for each payload that another node sent with `transmit`. */
  abstract onDelivery(from: NodeId, payload: Payload): void;

  /** Called when a timer of your own class fires. */
  onAlarm(_name: TimerName): void {}

  /** Sends a copy of a payload reliably. It arrives after all earlier payloads to the same node. */
  transmit(to: NodeId, payload: Payload): void {
    const link = this.linkWith(to);
    const number = link.confirmed + link.unconfirmed.length + 1;
    this.send(to, { kind: 'data', number, payload });
    // The caller may change the payload later, and a retry has to say what the first attempt said.
    link.unconfirmed.push(JSON.parse(JSON.stringify(payload)) as Payload);
    if (link.unconfirmed.length === 1) this.setTimer(RESEND + to, RESEND_AFTER_MS);
  }

  /** Sends a payload reliably to each other node. */
  transmitToAll(payload: Payload): void {
    for (const peer of this.peers) this.transmit(peer, payload);
  }

  override onMessage(from: NodeId, message: LinkMessage<Payload>): void {
    const link = this.linkWith(from);
    if (message.kind === 'ack') {
      this.confirmed(from, link, message.below - 1);
      return;
    }
    if (!link.owesWord) this.setTimer(CONFIRM + from, CONFIRM_AFTER_MS);
    link.owesWord = true;
    if (message.number !== link.delivered + 1) return;
    link.delivered = message.number;
    this.onDelivery(from, message.payload);
  }

  override onTimer(name: TimerName): void {
    if (name.startsWith(CONFIRM)) {
      this.confirm(name.slice(CONFIRM.length));
    } else if (name.startsWith(RESEND)) {
      this.resend(name.slice(RESEND.length));
    } else {
      this.onAlarm(name);
    }
  }

  private confirm(to: NodeId): void {
    const link = this.linkWith(to);
    link.owesWord = false;
    this.send(to, { kind: 'ack', below: link.delivered + 1 });
  }

  private resend(to: NodeId): void {
    const { confirmed, unconfirmed } = this.linkWith(to);
    unconfirmed.forEach((payload, at) => {
      this.send(to, { kind: 'data', number: confirmed + 1 + at, payload });
    });
    this.setTimer(RESEND + to, RESEND_AFTER_MS);
  }

  private confirmed(to: NodeId, link: Link<Payload>, upTo: number): void {
    if (upTo <= link.confirmed) return;
    link.unconfirmed.splice(0, upTo - link.confirmed);
    link.confirmed = upTo;
    if (link.unconfirmed.length === 0) this.cancelTimer(RESEND + to);
    else this.setTimer(RESEND + to, RESEND_AFTER_MS);
  }

  private linkWith(other: NodeId): Link<Payload> {
    let link = this.links.get(other);
    if (link === undefined) {
      link = { unconfirmed: [], confirmed: 0, delivered: 0, owesWord: false };
      this.links.set(other, link);
    }
    return link;
  }
}

/** The names of the timers that the links between these nodes use. An exploration without losses can leave them out. */
export function linkTimers(nodes: readonly NodeId[]): readonly TimerName[] {
  return nodes.flatMap((node) => [RESEND + node, CONFIRM + node]);
}
