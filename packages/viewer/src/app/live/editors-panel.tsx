import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { EditorsView } from '../../live/protocol.ts';
import { editBetween, LONGEST_TEXT, shifted } from '../../live/text-edit.ts';
import type { LiveSession } from './live-session.ts';

/** A text field for each editor, with its text at the end of the fork, and the switch of the link between them. */
export function EditorsPanel({
  live,
  editors: { texts, isCut },
}: {
  readonly live: LiveSession;
  readonly editors: EditorsView;
}) {
  const mayEdit = live.mayAct && !live.isLost.value && live.fork.value?.end === undefined;
  return (
    <section class={isCut ? 'editors cut' : 'editors'} aria-label="Editors">
      {texts.map(({ node, text, isUp }) => (
        <label key={node}>
          <b>{isUp ? node : `${node} is down`}</b>
          <TextField live={live} node={node} text={text} mayEdit={mayEdit && isUp} />
        </label>
      ))}
      <div class="editors-link">
        <span role="status">{isCut ? 'The link is cut' : 'The link works'}</span>
        {live.mayAct && (
          <button
            type="button"
            disabled={!mayEdit}
            onClick={() => live.actInEditor({ do: isCut ? 'heal' : 'cut' })}
          >
            {isCut ? 'Heal the link' : 'Cut the link'}
          </button>
        )}
      </div>
    </section>
  );
}

function TextField({
  live,
  node,
  text,
  mayEdit,
}: {
  readonly live: LiveSession;
  readonly node: string;
  readonly text: string;
  readonly mayEdit: boolean;
}) {
  const field = useRef<HTMLTextAreaElement>(null);
  /** The content of the field before the next input. */
  const known = useRef('');
  const [isComposing, setComposing] = useState(false);
  const isAhead = live.editorQueue.waiting.value.some(
    ({ act }) => act.do === 'edit' && act.node === node,
  );
  // The node's text replaces the field's only when the node has got every key. Earlier, it would undo the latest keys.
  useLayoutEffect(() => {
    const area = field.current;
    if (area === null || isAhead || isComposing || area.value === text) return;
    const { selectionStart, selectionEnd } = area;
    const change = editBetween(area.value, text);
    area.value = text;
    known.current = area.value;
    area.setSelectionRange(shifted(selectionStart, change), shifted(selectionEnd, change));
  });
  return (
    <textarea
      ref={field}
      aria-label={`Text of ${node}`}
      rows={3}
      maxLength={LONGEST_TEXT}
      spellcheck={false}
      readOnly={!mayEdit}
      onCompositionStart={() => setComposing(true)}
      onCompositionEnd={() => setComposing(false)}
      onInput={({ currentTarget: { value, selectionEnd } }) => {
        const before = known.current;
        known.current = value;
        live.actInEditor({
          do: 'edit',
          node,
          before,
          edit: editBetween(before, value, selectionEnd),
        });
      }}
    />
  );
}
