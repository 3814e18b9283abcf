import { useState } from 'preact/hooks';
import { Modal } from './dialogs.tsx';
import { exportRun, type ExportKind } from './export.ts';
import type { Session } from './session.ts';

const CHOICES: readonly (readonly [ExportKind, name: string, what: string])[] = [
  ['svg', 'Picture, SVG', 'the events that the diagram shows, to scale and to edit'],
  ['png', 'Picture, PNG', 'the same as pixels, twice as dense'],
  ['trace', 'Trace', 'the whole run, to open here again'],
  ['shiviz', 'ShiViz log', 'who did what after what, with vector clocks'],
];

/** Offers the export formats, and the link to this step. */
export function ExportDialog({ session }: { readonly session: Session }) {
  if (session.dialog.value !== 'export') return null;
  return (
    <Modal session={session} name="export" title="Save">
      <Choices session={session} />
    </Modal>
  );
}

function Choices({ session }: { readonly session: Session }) {
  const [message, setMessage] = useState('');
  // The presenter's own address would give control of the class away.
  const { value: readersUrl } = session.classroom.readersUrl;
  const link = (): string =>
    readersUrl === undefined ? location.href : readersUrl + location.hash;
  const run = async (act: Promise<void>, done: string): Promise<void> => {
    try {
      await act;
      setMessage(done);
    } catch (error) {
      setMessage(error instanceof Error ? error.message : 'that could not be saved');
    }
  };
  return (
    <>
      <ul class="exports">
        {CHOICES.map(([kind, name, what]) => (
          <li key={kind}>
            <button
              type="button"
              onClick={() => void run(exportRun(session, kind), `${name}: saved`)}
            >
              <b>{name}</b>
              <small>{what}</small>
            </button>
          </li>
        ))}
        <li>
          <button
            type="button"
            onClick={() => void run(navigator.clipboard.writeText(link()), 'Link: copied')}
          >
            <b>Link</b>
            <small>
              {readersUrl === undefined
                ? 'copies the address of this page at this step'
                : 'copies the address for the class, which only follows'}
            </small>
          </button>
        </li>
      </ul>
      <p class="note" role="status">
        {message}
      </p>
    </>
  );
}
