import { LOGO } from '../model/logo.ts';
import { runName, seedWords } from '../model/run-name.ts';
import { violationWords } from '../model/violation-words.ts';
import { openFiles } from './open-file.ts';
import type { Session } from './session.ts';

/** The run's name, and its violation. */
export function Header({ session }: { readonly session: Session }) {
  const trace = session.model.value?.trace;
  const header = trace?.header;
  const violation = trace?.violations[0];
  // A live fork has the name and the seed of the run that it comes from.
  const { tree, fork } = session.runs;
  const root = session.live.value === undefined ? undefined : tree.value.rootOf(fork.value?.id);
  const name = root?.label ?? runName(header?.origin);
  return (
    <header class="top">
      <span class="brand" role="img" aria-label="Netsplit">
        <svg viewBox={LOGO.viewBox} aria-hidden="true">
          <path d={LOGO.path} />
        </svg>
        <span class="name">netsplit</span>
      </span>
      {header !== undefined && (
        <h1>
          <b>{header.lab ?? session.fileName.value ?? 'a run'}</b>
          {name !== undefined && (
            <span class="run-name" title={name}>
              {name}
            </span>
          )}
          {header.subject !== undefined && (
            <span class="run-name subject" title={header.subject}>
              {header.subject}
            </span>
          )}
          <span>{seedWords(root?.model.trace.header ?? header)}</span>
        </h1>
      )}
      {violation !== undefined && (
        <button
          type="button"
          class="violation-chip"
          title={`${violation.message} (v)`}
          onClick={() => session.do('violation')}
        >
          <span>
            {violationWords(violation).where}: <b>{violationWords(violation).rule}</b>
          </span>
          <kbd>v</kbd>
        </button>
      )}
      {header !== undefined && (
        <button
          type="button"
          class="ask-why"
          title="Go back through the events that led here (w)"
          onClick={() => session.do('why')}
        >
          why <kbd>w</kbd>
        </button>
      )}
      <span class="space" />
      {session.classroom.isFollowing.value && <Following session={session} />}
      <label class="quiet open" title="Open a trace, or two to compare them">
        Open
        <input
          type="file"
          multiple
          class="unseen"
          onChange={(event) => {
            void openFiles(session, [...(event.currentTarget.files ?? [])]);
            event.currentTarget.value = '';
          }}
        />
      </label>
      {header !== undefined && (
        <button type="button" class="quiet save" onClick={() => session.do('export')}>
          Save
        </button>
      )}
      <button
        type="button"
        class="quiet icon"
        title="Light or dark (d)"
        onClick={() => session.do('theme')}
      >
        <svg viewBox="0 0 20 20" role="img" aria-label="Light or dark">
          <path d="M10 2.5a7.5 7.5 0 1 0 0 15z" />
          <circle cx="10" cy="10" r="7.5" fill="none" />
        </svg>
      </button>
      <button type="button" class="quiet icon" title="Keys (?)" onClick={() => session.do('help')}>
        <span aria-hidden="true">?</span>
        <span class="unseen">Keys</span>
      </button>
    </header>
  );
}

/** The mark of a reader's page. When the reader has stepped away, it leads back. */
function Following({ session: { classroom } }: { readonly session: Session }) {
  if (!classroom.isAway.value) return <span class="following">Following the presenter</span>;
  return (
    <button type="button" class="following main" onClick={() => classroom.catchUp()}>
      Back to the presenter
    </button>
  );
}
