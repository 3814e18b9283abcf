// Loads a student's bundle with an edit, or with probes. Neither needs the compiler again.

import type { Hosting } from '../contract/hosting.ts';
import type { Evaluated, LoadedCode, Realm } from '../subject/context.ts';
import { guard } from '../subject/guard.ts';
import { type BundledSubject, hostingOf, sharingHostingOf } from '../subject/load.ts';
import { cpuMs } from '../subject/pauses.ts';
import { scaledTimeout } from '../subject/scaled-timeout.ts';
import { type Check, type Outcome, outcomeOf } from './check.ts';
import type { Edit } from './edit.ts';
import { type OwnNode, ownNodes } from './own-nodes.ts';
import { type Place, ProbedBundle, TOP } from './probed-bundle.ts';

/** A check with its result on the unchanged code. */
export interface KnownCheck extends Check, Outcome {
  /** Processor time. */
  readonly ms: number;
  reaches(place: Place): boolean;
}

export type RunUnchanged = (check: Check, limitMs: number) => Promise<KnownCheck>;

/** Many edits make an endless loop, so a handler gets less time than in a test. */
const HANDLER_MS = 200;

export class Versions {
  readonly text: string;
  readonly nodes: readonly OwnNode[];
  readonly probed: ProbedBundle;
  readonly #bundled: BundledSubject;
  readonly #load: (text: string) => LoadedCode;

  constructor(bundled: BundledSubject, realm: Realm) {
    this.text = bundled.bundle.code;
    this.nodes = ownNodes(bundled);
    this.probed = new ProbedBundle(this.text, this.nodes);
    this.#bundled = bundled;
    this.#load = (text) => realm.load(text, bundled.bundle.filename);
  }

  async unchanged(): Promise<RunUnchanged> {
    const code = this.#load(this.probed.text);
    const hosting = await hostingOf(this.#bundled, code);
    const { reached } = code.evaluate() as Evaluated & { reached: Uint8Array };
    return async (check, limitMs) => {
      reached.fill(0);
      const beganMs = cpuMs();
      const outcome = await outcomeOf(check, hosting, limitMs);
      const own = reached.slice();
      const reaches = (place: Place): boolean => place === TOP || own[place] === 1;
      return { ...check, ...outcome, ms: cpuMs() - beganMs, reaches };
    };
  }

  /** For a first try: all nodes share one evaluation, unchecked. Undefined if the edited code does not compile or load. */
  async quick(edit: Edit): Promise<Hosting | undefined> {
    try {
      const loaded = this.#load(this.#textWith(edit));
      const { code } = guard(() => loaded.evaluatedOnce(), scaledTimeout(HANDLER_MS));
      return await hostingOf(this.#bundled, code, HANDLER_MS);
    } catch {
      return undefined;
    }
  }

  /** Hosts the edited code as `netsplit test` would. */
  exact(edit: Edit): Promise<Hosting> {
    return sharingHostingOf(this.#bundled, { text: this.#textWith(edit), load: this.#load });
  }

  #textWith({ start, end, text }: Edit): string {
    return this.text.slice(0, start) + text + this.text.slice(end);
  }
}
