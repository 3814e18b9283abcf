import type { Act, OutputAct } from '../contract/act.ts';
import type { Protocol } from '../contract/contract.ts';

/** The acts that match so far, and how many acts were looked at. */
interface Selection<P extends Protocol> {
  readonly acts: Act<P>[];
  seen: number;
}

/**
 * The acts of a run. A goal asks for those of one kind after every event, and a run that stalls has many events. So each
 * selection is kept, and looks only at new acts.
 */
export class ActLog<P extends Protocol> {
  readonly all: Act<P>[] = [];
  readonly #kinds = new Map<string, Selection<P>>();
  readonly #outputs = new Map<string, Selection<P>>();

  /** The list grows with later calls: copy it before you keep it. */
  ofKind<Kind extends Act['kind']>(kind: Kind): readonly Extract<Act<P>, { kind: Kind }>[] {
    const acts = this.#selected(this.#kinds, kind, (act) => act.kind === kind);
    return acts as readonly Extract<Act<P>, { kind: Kind }>[];
  }

  /** A new list of all outputs, or of those of one kind. */
  outputs(kind?: string): OutputAct<P>[] {
    const isMeant = (act: Act<P>): boolean => act.kind === 'output' && act.output === kind;
    const acts =
      kind === undefined ? this.ofKind('output') : this.#selected(this.#outputs, kind, isMeant);
    return acts.slice() as OutputAct<P>[];
  }

  #selected(
    selections: Map<string, Selection<P>>,
    name: string,
    matches: (act: Act<P>) => boolean,
  ): readonly Act<P>[] {
    const selection = selections.get(name) ?? { acts: [], seen: 0 };
    selections.set(name, selection);
    for (; selection.seen < this.all.length; selection.seen++) {
      const act = this.all[selection.seen] as Act<P>;
      if (matches(act)) selection.acts.push(act);
    }
    return selection.acts;
  }
}
