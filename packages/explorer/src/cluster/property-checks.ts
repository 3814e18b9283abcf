import { atOnce } from '@netsplit/simulator/parts';
import { PropertyFailure } from '../space/failure.ts';
import type { Row } from '../space/row.ts';
import { valueText } from '../text/value-text.ts';
import type { ExploredCluster } from './cluster.ts';
import { HistoryVerdicts } from './history-verdicts.ts';
import type { RowReader } from './row-reader.ts';

/** Checks the properties of a cluster in its states. */
export class PropertyChecks {
  readonly #properties: ExploredCluster['properties'];
  readonly #reader: RowReader;
  readonly #known: HistoryVerdicts;

  constructor({ properties, nodes }: ExploredCluster, reader: RowReader) {
    this.#properties = properties;
    this.#reader = reader;
    this.#known = new HistoryVerdicts(nodes.length);
  }

  /** Says why a property does not hold in a row. The index after the last property stands for "no handler throws". */
  failure(property: number, row: Row): string | undefined {
    const spec = this.#properties[property];
    if (spec === undefined) return this.#reader.failed(row);
    const known = this.#known.of(row);
    let holds = known[property];
    if (holds === undefined) {
      const read = { histories: false, more: false };
      try {
        holds = spec.holds(this.#reader.lazyState(row, read));
      } catch (error) {
        const what = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
        throw new PropertyFailure(`The property “${spec.name}” throws ${what}`, {
          hint: 'A property must only read the state.',
          cause: error,
        });
      }
      if (read.histories && !read.more) known[property] = holds;
    }
    if (holds === true) return undefined;
    atOnce('a property', holds);
    if (typeof holds === 'string') return holds;
    // Nothing checks the types of a user's property.
    const other = holds === false ? '' : `: it returned ${valueText(holds)}, and only true counts`;
    return `“${spec.name}” does not hold${other}`;
  }
}
