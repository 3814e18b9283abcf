import type { DrawnCell, DrawnTable, Sign } from '../../model/picture/table.ts';

const SIGNS: Readonly<Record<Sign, string>> = { good: '●', doubt: '?', bad: '×', gone: '–' };

/** A table of a lab's picture: a row for each node. */
export function NodeTable({ table }: { readonly table: DrawnTable }) {
  const { title, columns, hiddenColumns, rows, emptied, signs } = table;
  return (
    <figure class="drawing">
      <figcaption>{title}</figcaption>
      <div class="scrolled" tabIndex={-1}>
        <table class={`node-table ${signs.length > 0 ? 'of-signs' : ''}`}>
          <thead>
            <tr>
              <td />
              {columns.map((column) => (
                <th key={column} scope="col" title={column}>
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ node, isDown, cells }) => (
              <tr key={node} class={isDown ? 'down' : ''}>
                <th scope="row">{node}</th>
                {cells.map((cell, at) => (
                  <Cell key={columns[at]} cell={cell} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {signs.length > 0 && (
        <p class="signs">
          {signs.map(([word, sign]) => (
            <span key={word}>
              <i class={`sign ${sign}`} aria-hidden="true">
                {SIGNS[sign]}
              </i>
              {word}
            </span>
          ))}
        </p>
      )}
      {hiddenColumns > 0 && (
        <p class="signs">
          Of {columns.length + hiddenColumns} columns, these {columns.length} changed last.
        </p>
      )}
      {emptied.length > 0 && (
        <p class="signs">For {emptied.join(', ')}, the table begins at the last restart.</p>
      )}
    </figure>
  );
}

function Cell({ cell }: { readonly cell: DrawnCell | undefined }) {
  if (cell === undefined) return <td />;
  const { text, sign, isNew } = cell;
  return (
    <td class={isNew ? 'new' : ''} title={text}>
      {sign === undefined ? (
        text
      ) : (
        <>
          <i class={`sign ${sign}`} aria-hidden="true">
            {SIGNS[sign]}
          </i>
          <span class="unseen">{text}</span>
        </>
      )}
    </td>
  );
}
