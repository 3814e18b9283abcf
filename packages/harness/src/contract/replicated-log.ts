import { type FromLog, Node, type NodeId, type ToLog } from '@netsplit/simulator/node';
import { Misuse } from './given-node.ts';

/**
 * Plays the replicated logs of all groups, for servers that extend `Replica`. In a real system, several machines agree on each log, and one of them leads. Here one node stands for
 * them all, so there is no consensus code that a student could copy.
 *
 * Servers cannot tell the difference. A crash of this node stands for a leader that fails: the logs answer no server until the node restarts, which
 * stands for a new leader. An entry that was appended just before the crash may be in the log or not, and no answer says which. A server that is cut
 * off from this node stands for one that is cut off from the majority.
 */
export abstract class ReplicatedLog extends Node<ToLog | FromLog> {
  /** Group → the entries of its log. */
  logs = new Map<string, unknown[]>();

  /** The group of a server; undefined for any other node. */
  abstract groupOf(node: NodeId): string | undefined;

  /** Reads the logs from the disk. */
  override onStart(): void {
    for (const key of this.disk.keys()) {
      const [group = ''] = key.split('/');
      this.logOf(group).push(this.disk.read(key));
    }
  }

  /** Stores an entry and sends it to the group, or sends a server the entries that it lacks. */
  override onMessage(from: NodeId, message: ToLog | FromLog | null): void {
    expectFields(from, Object(message) as Readonly<Record<string, unknown>>);
    // A message to all nodes reaches the log, too. It is not for the log.
    if (message?.kind !== 'append-to-log' && message?.kind !== 'read-log') return;
    const group = this.groupOf(from);
    if (group === undefined) {
      throw new Misuse(`${from} uses a log, and is no server of a group`, 'send it to a server');
    }
    const log = this.logOf(group);
    if (message.kind === 'read-log') {
      if (message.after < log.length) this.tell(from, log, message.after);
      return;
    }
    this.disk.write(`${group}/${log.length + 1}`, message.entry);
    this.disk.sync();
    log.push(message.entry);
    for (const peer of this.peers) {
      if (this.groupOf(peer) === group) this.tell(peer, log, log.length - 1);
    }
  }

  private tell(server: NodeId, log: readonly unknown[], after: number): void {
    this.send(server, { kind: 'log', after, entries: log.slice(after) });
  }

  private logOf(group: string): unknown[] {
    const known = this.logs.get(group);
    if (known !== undefined) return known;
    const log: unknown[] = [];
    this.logs.set(group, log);
    return log;
  }
}

/** The field that each message to the log needs besides its kind. */
const FIELDS = new Map([
  ['append-to-log', 'entry'],
  ['read-log', 'after'],
]);

/** A program in another language writes these messages itself. @throws {Misuse} */
function expectFields(from: NodeId, message: Readonly<Record<string, unknown>>): void {
  const { kind, Kind: misspelled } = message;
  const cure = 'name the fields as "A replicated log" in docs/guides/student/any-language.md does';
  if (FIELDS.has(misspelled as string))
    throw new Misuse(
      `${from} sent the log a message in which 'Kind' has to be spelled 'kind'`,
      cure,
    );
  const field = FIELDS.get(kind as string);
  if (field !== undefined && !(field in message))
    throw new Misuse(`${from} sent the log ${String(kind)} without the field '${field}'`, cure);
}
