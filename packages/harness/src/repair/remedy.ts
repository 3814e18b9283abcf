import type { Intervention, Life } from './intervention.ts';

/** Something that the harness can do for the nodes of a role, in case their code forgot it. */
export interface Repair {
  /** Tells the repairs of one remedy apart. */
  readonly key: string;
  /** Follows the name of the class: `syncs its disk after each write`. */
  readonly change: string;
  readonly advice: string;
  apply(life: Life): Intervention;
}

/** One kind of repair. It watches a life of a failing run, changes nothing, and proposes the repairs that would make a difference. */
export type Remedy = (life: Life, propose: (repair: Repair) => void) => Intervention;
