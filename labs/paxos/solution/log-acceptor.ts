// Replicas as acceptors. A promise holds for all slots, an acceptance for one slot.

import { Node, type NodeId } from '@netsplit/simulator/node';
import type { Outputs } from '../contract.ts';
import { type Ballot, forget, load, save, savedNames } from '../given.ts';
import type { Accepted, Entry, Message, Slot } from './log-messages.ts';

export abstract class LogAcceptor extends Node<Message, never, never, Outputs> {
  /** The highest ballot that it has promised or accepted. */
  promised: Ballot = 0;
  /** Slot → what it has accepted for it. Slots that every replica has applied are no longer in it. */
  log = new Map<Slot, Accepted>();

  protected readLog(): void {
    this.promised = (load(this.disk, 'promised') as Ballot | undefined) ?? 0;
    for (const name of savedNames(this.disk, 'slot/')) {
      const accepted = load(this.disk, name) as Accepted | undefined;
      if (accepted !== undefined) this.log.set(Number(name.slice('slot/'.length)), accepted);
    }
  }

  /** Phase 1 (b), for all slots from one on. */
  protected prepare(from: NodeId, ballot: Ballot, first: Slot): void {
    if (this.refuses(from, ballot)) return;
    this.promise(ballot);
    const accepted = [...this.log].filter(([slot]) => slot >= first);
    this.tell(from, { kind: 'promised', ballot, accepted });
  }

  /** Phase 2 (b), for one slot. */
  protected accept(from: NodeId, ballot: Ballot, slot: Slot, entry: Entry): void {
    if (this.refuses(from, ballot)) return;
    this.promise(ballot);
    if (this.isOpen(slot)) this.write(slot, { ballot, entry, isChosen: false });
    this.tell(from, { kind: 'accepted', ballot, slot });
  }

  protected write(slot: Slot, accepted: Accepted): void {
    this.log.set(slot, accepted);
    save(this.disk, `slot/${slot}`, accepted);
    const command = accepted.entry.kind === 'request' ? accepted.entry.command : null;
    this.output(accepted.isChosen ? 'chosen' : 'accepted', { slot, command });
  }

  protected erase(slot: Slot): void {
    this.log.delete(slot);
    forget(this.disk, `slot/${slot}`);
  }

  /** Whether a slot waits for a value, as far as this replica knows. */
  protected abstract isOpen(slot: Slot): boolean;

  /** Sends a message. One to itself arrives at once. */
  protected tell(to: NodeId, message: Message): void {
    if (to === this.id) this.onMessage(to, message);
    else this.send(to, message);
  }

  private refuses(from: NodeId, ballot: Ballot): boolean {
    if (ballot >= this.promised) return false;
    this.tell(from, { kind: 'refused', ballot, promised: this.promised });
    return true;
  }

  private promise(ballot: Ballot): void {
    if (ballot === this.promised) return;
    this.promised = ballot;
    save(this.disk, 'promised', ballot);
  }
}
