import { Node, type NodeId } from '@netsplit/simulator/node';
import type { Outputs } from '../contract.ts';
import { perform, PING_EVERY_MS, VIEW_SERVICE } from '../given.ts';
import type { Answered, ClientCommand, Member, Message, State, View } from './messages.ts';

/** More than there will ever be restarts, so that no two lives of a server draw the same number. */
const LIVES = 2 ** 40;

/** Primary, backup or neither, as the view service says. */
export class Server extends Node<Message, never, never, Outputs> {
  life = 0;
  startedAtMs = 0;
  view: View = { number: 0, primary: null, backup: null };
  state: State = { store: new Map(), answered: new Map() };
  /** The last view in which this server copied the primary's state, as its backup. */
  copiedIn = 0;
  /** As primary: the backup of this view has the state, so that commands can be forwarded to it. */
  backupHasState = false;
  /** As primary: the commands that have no answer yet. The first one is under way, the others wait for it. */
  waiting: ClientCommand[] = [];

  override onStart(): void {
    this.life = this.random.integer(1, LIVES);
    this.startedAtMs = this.now();
    this.onTimer();
  }

  /** One timer does for all: it pings, and sends again what the backup has not confirmed. */
  override onTimer(): void {
    this.setTimer('ping', PING_EVERY_MS);
    this.ping();
    this.goOn();
  }

  override onMessage(from: NodeId, message: Message): void {
    switch (message.kind) {
      case 'view':
        return this.adopt(message.view);
      case 'command':
        return this.take(message);
      case 'state':
        return this.copy(from, message);
      case 'forward':
        return this.follow(from, message);
      case 'state-copied':
        if (message.view !== this.view.number || this.backupHasState) return;
        this.backupHasState = true;
        this.ping();
        return this.goOn();
      case 'forwarded':
        return this.confirmed(message);
      default:
    }
  }

  private ping(): void {
    const { life, startedAtMs, view, backupHasState: isCopied } = this;
    this.send(VIEW_SERVICE, { kind: 'ping', life, startedAtMs, view: view.number, isCopied });
  }

  /** Views only go forward: a view that arrives late is over. */
  private adopt(view: View): void {
    if (view.number <= this.view.number) return;
    this.view = view;
    this.backupHasState = false;
    // Who is no longer primary answers nobody. The clients will find the new one.
    if (!this.is(view.primary)) this.waiting = [];
    this.ping();
    this.goOn();
  }

  private take(asked: ClientCommand): void {
    if (!this.is(this.view.primary)) return;
    const isKnown = this.waiting.some(
      ({ client, number }) => client === asked.client && number === asked.number,
    );
    if (isKnown) return;
    this.waiting.push(asked);
    if (this.waiting.length === 1) this.goOn();
  }

  /** Does what comes next as primary: for the first time, or again, if it or its answer was lost. */
  private goOn(): void {
    const { primary, backup, number: view } = this.view;
    if (!this.is(primary)) return;
    const first = this.waiting[0];
    if (backup === null) {
      if (first !== undefined) this.finish(first);
    } else if (!this.backupHasState) {
      const { store, answered } = this.state;
      this.send(backup.server, { kind: 'state', view, store: [...store], answered: [...answered] });
    } else if (first !== undefined) {
      // Reads as well: if the backup has become primary, it has newer values, and will not confirm.
      this.send(backup.server, { kind: 'forward', view, asked: first });
    }
  }

  private confirmed({ view, client, number }: Extract<Message, { kind: 'forwarded' }>): void {
    const first = this.waiting[0];
    if (view !== this.view.number || first === undefined) return;
    if (first.client === client && first.number === number) this.finish(first);
  }

  /** The backup has performed this command, or there is no backup. Now it can be answered. */
  private finish(first: ClientCommand): void {
    this.waiting.shift();
    this.send(first.client, { kind: 'answer', ...this.perform(first) });
    this.goOn();
  }

  /** As backup: takes the primary's state, once in a view. */
  private copy(from: NodeId, message: Extract<Message, { kind: 'state' }>): void {
    const { view, store, answered } = message;
    if (view !== this.view.number || !this.is(this.view.backup)) return;
    // A second copy of the message may be older than commands that were forwarded since.
    if (this.copiedIn !== view) {
      this.state = { store: new Map(store), answered: new Map(answered) };
      this.copiedIn = view;
      this.output('copied', { view });
      for (const [key, value] of store) this.output('stored', { key, value });
    }
    this.send(from, { kind: 'state-copied', view });
  }

  /** As backup: performs what the primary is about to answer. */
  private follow(from: NodeId, message: Extract<Message, { kind: 'forward' }>): void {
    const { view, asked } = message;
    if (view !== this.view.number || this.copiedIn !== view) return;
    this.perform(asked);
    this.send(from, { kind: 'forwarded', view, client: asked.client, number: asked.number });
  }

  /** Performs a command once. A copy of it gets the answer of the first time. */
  private perform({ client, number, command }: ClientCommand): Answered {
    const before = this.state.answered.get(client);
    if (before !== undefined && number <= before.number) return before;
    const answered = { number, result: perform(this.state.store, command) };
    this.state.answered.set(client, answered);
    if (command.kind !== 'get') this.output('stored', { key: command.key, value: answered.result });
    return answered;
  }

  private is(member: Member | null): boolean {
    return member?.server === this.id && member.life === this.life;
  }
}
