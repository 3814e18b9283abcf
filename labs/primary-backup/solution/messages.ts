// All that nodes tell each other.

import type { NodeId } from '@netsplit/simulator/node';
import type { Command, Store } from '../given.ts';

/**
 * A server in one of its lives. A restart leaves nothing of its store, so a server that comes back is a new member
 * under an old name.
 */
export interface Member {
  readonly server: NodeId;
  /** Drawn by the server when it starts. */
  readonly life: number;
}

export interface View {
  /** 0 before the first view. */
  readonly number: number;
  readonly primary: Member | null;
  readonly backup: Member | null;
}

/** A command of a client. A retry is the same message again. */
export interface ClientCommand {
  readonly kind: 'command';
  readonly client: NodeId;
  /** Which of this client's commands it is: 1, 2, 3 and so on. */
  readonly number: number;
  readonly command: Command;
}

/** What a client was told last. */
export interface Answered {
  readonly number: number;
  readonly result: string;
}

/** All that a backup needs to go on in the primary's place: the answers too, or a retry would look new. */
export interface State {
  readonly store: Store;
  readonly answered: Map<NodeId, Answered>;
}

export type Message =
  /** Server → view service. */
  | {
      readonly kind: 'ping';
      readonly life: number;
      /** The view that this server has adopted: the primary's ping acknowledges it. */
      readonly view: number;
      /** The primary says whether the backup of this view has its state. */
      readonly isCopied: boolean;
      /** By the server's clock. It tells which of two lives is the later one. */
      readonly startedAtMs: number;
    }
  /** Client → view service. */
  | { readonly kind: 'which-view' }
  /** View service → whoever asked. */
  | { readonly kind: 'view'; readonly view: View }
  | ClientCommand
  /** Primary → client. */
  | ({ readonly kind: 'answer' } & Answered)
  /** Primary → backup. A message cannot hold a Map, so both are lists of pairs. */
  | {
      readonly kind: 'state';
      readonly view: number;
      readonly store: readonly (readonly [string, string])[];
      readonly answered: readonly (readonly [NodeId, Answered])[];
    }
  /** Backup → primary. */
  | { readonly kind: 'state-copied'; readonly view: number }
  /** Primary → backup. */
  | { readonly kind: 'forward'; readonly view: number; readonly asked: ClientCommand }
  /** Backup → primary. */
  | {
      readonly kind: 'forwarded';
      readonly view: number;
      readonly client: NodeId;
      readonly number: number;
    };
