import type { Cluster, Observer, RealLab } from '@netsplit/harness';
import { type Act, messageOf } from '@netsplit/simulator';
import { LIMITS } from '../limits.ts';
import { History } from './history.ts';

/** The result of one rule. */
export type Verdict = { readonly rule: string } & (
  | { readonly kind: 'holds' }
  | { readonly kind: 'undecided'; readonly why: string }
  | { readonly kind: 'violated'; readonly why: string; readonly event: number }
);

type Rules = Pick<RealLab, 'invariants' | 'checks'>;

/** Ends a check at its first failed expectation. */
class Violated extends Error {
  event: number | undefined;
}

/** Applies the rules of a lab's tests to the acts of a real cluster. */
export class Judge {
  hasViolation = false;
  readonly #rules: Rules;
  readonly #cluster: Cluster;
  readonly #observers: readonly (readonly [rule: string, Observer])[];
  readonly #history: History;
  readonly #verdicts = new Map<string, Verdict>();
  #event = 0;

  constructor(
    rules: Rules,
    running: Pick<Cluster, 'nodes' | 'nodesOf' | 'nowMs'>,
    mostMessageBytes = LIMITS.messageBytes,
  ) {
    this.#rules = rules;
    const history = new History(mostMessageBytes);
    this.#history = history;
    const readable: Partial<Cluster> = {
      nodes: running.nodes,
      nodesOf: (role) => running.nodesOf(role),
      acts: history.acts,
      ...history.queries,
      get nowMs() {
        return running.nowMs;
      },
      get operations() {
        return history.operations;
      },
      expect: (condition, sentence, at) => {
        if (!condition) throw Object.assign(new Violated(sentence), { event: this.#eventOf(at) });
      },
    };
    // The rules are written for simulated clusters. A rule that needs more of one must not pass unnoticed.
    this.#cluster = new Proxy(readable as Cluster, {
      get(target, name): unknown {
        if (name in target) return Reflect.get(target, name);
        throw new Error(`a real cluster has no \`${String(name)}\``);
      },
    });
    for (const { rule } of [...rules.invariants, ...rules.checks]) {
      this.record({ rule, kind: 'holds' });
    }
    this.#observers = rules.invariants.map(({ rule, watch }) => [
      rule,
      watch((why, at) => this.#recordViolation(rule, why, at?.event), this.#cluster),
    ]);
  }

  get historyBytes(): number {
    return this.#history.bytes;
  }

  observe(act: Act): void {
    this.#event = act.event;
    this.#history.add(act);
    for (const [rule, observer] of this.#observers) this.#apply(rule, () => observer(act));
  }

  /** Keeps the first violation of a rule, or else the first reason why it is undecided. */
  record(verdict: Verdict): void {
    const known = this.#verdicts.get(verdict.rule)?.kind;
    if (known === 'violated' || known === verdict.kind) return;
    this.#verdicts.set(verdict.rule, verdict);
    this.hasViolation ||= verdict.kind === 'violated';
  }

  /** Runs the checks, and returns a verdict for each rule. */
  finish(): readonly Verdict[] {
    for (const { rule, check } of this.#rules.checks) {
      this.#apply(rule, () => {
        const why = check(this.#cluster);
        if (why !== undefined) this.record({ rule, kind: 'undecided', why });
      });
    }
    return [...this.#verdicts.values()];
  }

  #apply(rule: string, check: () => void): void {
    try {
      check();
    } catch (error) {
      const why = messageOf(error);
      if (!(error instanceof Violated)) return this.record({ rule, kind: 'undecided', why });
      this.#recordViolation(rule, why, error.event);
    }
  }

  #recordViolation(rule: string, sentence: string, event = this.#event): void {
    const { messagesFrom } = this.#history;
    const gap =
      messagesFrom === 0 ? '' : ` (this explanation knows no message before #${messagesFrom})`;
    this.record({ rule, kind: 'violated', why: sentence + gap, event });
  }

  /** The event of an act, or of the answer to an operation. */
  #eventOf(evidence: unknown): number | undefined {
    const { event, id } = Object(evidence) as { event?: number; id?: string };
    return (
      event ?? this.#history.acts.find((act) => act.kind === 'responded' && act.id === id)?.event
    );
  }
}
