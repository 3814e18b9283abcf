import type { NodeId } from '@netsplit/simulator';

/** An event that a node of a program got, and what the node did in it. */
export interface LifeEvent {
  readonly line: { readonly nowMs: number } & (
    | { readonly type: 'start'; readonly role: string }
    | { readonly type: 'message'; readonly from: NodeId; readonly message: unknown }
    | { readonly type: 'timer'; readonly name: string }
    | { readonly type: 'request'; readonly request: unknown }
  );
  readonly answer: {
    readonly effects: readonly (
      | { readonly do: 'send'; readonly to: NodeId; readonly message: unknown }
      | { readonly do: 'broadcast'; readonly message: unknown }
      | { readonly do: 'timer'; readonly name: string; readonly delayMs: number }
      | { readonly do: 'cancel'; readonly name: string }
      | { readonly do: 'output'; readonly kind: string; readonly data: unknown }
      | { readonly do: 'respond' | 'note' | 'log' | 'write' | 'sync' }
    )[];
    /** Present if the handler failed. */
    readonly error?: unknown;
  };
}

/** The events of a program's node from one start on. A long run has only its first events here. */
export interface NodeLife {
  readonly id: NodeId;
  readonly events: readonly LifeEvent[];
}

/**
 * Gives advice if a failed run shows that a program has translated the lab's given code wrongly. A lab's `mistranslation.ts`
 * exports it as `mistranslation`. It changes no verdict.
 */
export type Mistranslation = (lives: readonly NodeLife[]) => string | undefined;
