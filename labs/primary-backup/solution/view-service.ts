import { Node, type NodeId } from '@netsplit/simulator/node';
import type { Outputs } from '../contract.ts';
import { DEAD_AFTER_MS, PING_EVERY_MS } from '../given.ts';
import type { Member, Message, View } from './messages.ts';

/** What a server's last ping said, and when it came. */
interface Heard {
  readonly life: number;
  readonly startedAtMs: number;
  readonly atMs: number;
}

/** Decides which server is primary and which is backup. Nobody else decides it, so there is one answer. */
export class ViewService extends Node<Message, never, never, Outputs> {
  view: View = { number: 0, primary: null, backup: null };
  /** The primary knows that this view has begun. */
  isAcknowledged = true;
  /** The backup has all that the primary has. */
  isCopied = false;
  heard = new Map<NodeId, Heard>();

  override onStart(): void {
    this.setTimer('look', PING_EVERY_MS);
  }

  override onTimer(): void {
    this.setTimer('look', PING_EVERY_MS);
    this.changeView();
  }

  override onMessage(from: NodeId, message: Message): void {
    if (message.kind === 'ping') {
      const { life, startedAtMs, view, isCopied } = message;
      // A late ping of an earlier life would look like another restart, and cost the server its part.
      if (startedAtMs < (this.heard.get(from)?.startedAtMs ?? 0)) return;
      this.heard.set(from, { life, startedAtMs, atMs: this.now() });
      if (isSame(this.view.primary, { server: from, life }) && view === this.view.number) {
        this.isAcknowledged = true;
        // A ping that was sent before the copy may arrive after one that was sent later.
        this.isCopied ||= isCopied;
      }
      this.changeView();
    }
    this.send(from, { kind: 'view', view: this.view });
  }

  /** Begins the next view if the present one has lost a member, or could have one more. */
  private changeView(): void {
    // A primary that has not heard of this view still acts by the one before, in which it may have been alone. If another
    // server took its place now, both would serve.
    if (!this.isAcknowledged) return;
    const { number } = this.view;
    const primary = number === 0 ? this.idle() : this.successor();
    if (primary === null) return;
    const backup = this.backupOf(primary);
    if (isSame(primary, this.view.primary) && isSame(backup, this.view.backup)) return;
    this.view = { number: number + 1, primary, backup };
    this.isAcknowledged = false;
    this.isCopied = false;
    this.output('view', {
      number: number + 1,
      primary: primary.server,
      backup: backup?.server ?? null,
    });
  }

  /** Only a server that has the state can serve: the primary, or else a backup that has copied it. */
  private successor(): Member | null {
    const { primary, backup } = this.view;
    if (this.isAlive(primary)) return primary;
    return this.isCopied && this.isAlive(backup) ? backup : null;
  }

  private backupOf(primary: Member): Member | null {
    const { number, backup } = this.view;
    // The first primary begins alone: there is nothing to copy yet.
    if (number === 0) return null;
    return this.isAlive(backup) && !isSame(backup, primary) ? backup : this.idle(primary);
  }

  /** A server that is alive and has no part in this view. */
  private idle(primary: Member | null = null): Member | null {
    for (const [server, { life }] of this.heard) {
      const member = { server, life };
      if (server !== primary?.server && this.isAlive(member)) return member;
    }
    return null;
  }

  /** Silence is all that there is to go by, so a server that is only cut off is taken for dead as well. */
  private isAlive(member: Member | null): boolean {
    if (member === null) return false;
    const heard = this.heard.get(member.server);
    return heard?.life === member.life && this.now() - heard.atMs < DEAD_AFTER_MS;
  }
}

function isSame(one: Member | null, other: Member | null): boolean {
  return one?.server === other?.server && one?.life === other?.life;
}
