import type { PictureNode } from '../../model/picture/cluster.ts';
import { endOf, logColumns } from '../../model/picture/log-columns.ts';
import type { LogEntry } from '../../model/picture/log.ts';
import type { LostEntry } from '../../model/picture/lost-entries.ts';

const COLOURS = 6;

/**
 * The nodes' logs, a row each: a box for each entry, coloured by its term. Committed entries are filled, and no-ops are
 * round. The row of a node that is down is empty, so that the others keep their places.
 */
export function LogRows({ nodes }: { readonly nodes: readonly PictureNode[] }) {
  const { indexes, length } = logColumns(nodes.flatMap(({ log }) => log ?? []));
  const rows = nodes
    .filter(({ log, isDown }) => log !== undefined || isDown)
    .map(({ name, log, lost, isDown }) => ({ name, lost, isDown, log: log && endOf(log, length) }));
  const columnOf = (index: number): number => indexes.indexOf(index) + 1;
  if (indexes.length === 0 && rows.every(({ lost }) => lost.length === 0)) return null;
  return (
    <figure class="logs">
      <table>
        <caption class="unseen">The logs of the nodes: the term of each entry</caption>
        {indexes.length > 0 && (
          <thead>
            <tr>
              <th scope="row">index</th>
              <td>
                {indexes.map((index) => (
                  <span key={index}>{index}</span>
                ))}
              </td>
            </tr>
          </thead>
        )}
        <tbody>
          {rows.map(({ name, log, lost, isDown }) => (
            <tr key={name} class={isDown ? 'down' : ''}>
              <th scope="row">{name}</th>
              <td>
                {log !== undefined && log.first > 1 && (
                  <span
                    class="earlier"
                    style={{ gridColumn: `1 / span ${columnOf(log.first - 1)}` }}
                    title={`The entries up to ${log.first - 1} are in a snapshot, or have no room here.`}
                  >
                    …
                  </span>
                )}
                {log?.entries.map((entry) => (
                  <Entry
                    key={entry.index}
                    entry={entry}
                    column={columnOf(entry.index)}
                    isCommitted={log.committed !== undefined && entry.index <= log.committed}
                  />
                ))}
                {lost.length > 0 && <Lost entries={lost} />}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <figcaption>
        <span>
          <i class="entry term-1">1</i>term
        </span>
        {rows.some(({ log }) => log?.committed !== undefined) ? (
          <span>
            <i class="entry term-1 committed">1</i>committed
          </span>
        ) : (
          <span title="Committed entries are filled if a field has the name commitIndex.">
            commits are not shown
          </span>
        )}
        <span>
          <i class="entry term-1 no-op">1</i>no-op
        </span>
      </figcaption>
    </figure>
  );
}

interface EntryProps {
  readonly entry: LogEntry;
  readonly column: number;
  readonly isCommitted: boolean;
}

function Entry({ entry, column, isCommitted }: EntryProps) {
  return (
    <span
      class={`${classOf(entry)} ${isCommitted ? 'committed' : ''}`}
      style={{ gridColumn: `${column}` }}
      title={wordsOf(entry, isCommitted ? ', committed' : '')}
    >
      {entry.term}
    </span>
  );
}

/** The entries that a node's log lost recently. */
function Lost({ entries }: { readonly entries: readonly LostEntry[] }) {
  return (
    <span class="lost">
      lost
      {entries.map((entry) => (
        <s
          key={`${entry.index} ${entry.term}`}
          class={classOf(entry)}
          title={wordsOf(entry, `, lost at #${entry.lostAt}`)}
        >
          {entry.term}
        </s>
      ))}
    </span>
  );
}

function classOf({ term, isNoOp }: LogEntry): string {
  return `entry term-${term % COLOURS} ${isNoOp ? 'no-op' : ''}`;
}

function wordsOf({ index, term, text }: LogEntry, fate: string): string {
  return `Entry ${index}, term ${term}${fate}: ${text}`;
}
