import { effect } from '@preact/signals';
import type { PageWord, ServerWord } from '../../live/protocol.ts';
import { readAnyFrom } from '../../model/any-trace.ts';
import { readLink, type PageLink } from '../../model/link.ts';
import { placeOf } from '../address.ts';
import type { Session } from '../session.ts';
import { liveActions } from './live-actions.ts';
import { LiveSession } from './live-session.ts';

/** Delay before the first attempt to reconnect. Later delays are longer. */
const FIRST_DELAY_MS = 1500;
const LONGEST_DELAY_MS = 30_000;

/** A WebSocket's status code (RFC 6455, section 7.4.1). */
const MESSAGE_TOO_BIG = 1009;
const TOO_LONG =
  'this link or request is longer than the 1 MB that the server reads: share a long session as a saved file';

/**
 * Connects to the page's server. Loads the trace, and reloads it when its file changes, or joins a live session.
 * Reconnects if the connection is lost.
 */
export function connect(session: Session): void {
  const url = new URL('live', location.href);
  url.protocol = url.protocol.replace('http', 'ws');
  url.hash = '';
  const { classroom } = session;
  let live: LiveSession | undefined;
  let delayMs = FIRST_DELAY_MS;
  let beside: readonly string[] = [];
  const open = (): void => {
    const socket = new WebSocket(url);
    let stopReporting: (() => void) | undefined;
    const say = (word: PageWord): void => {
      if (socket.readyState === socket.OPEN) socket.send(JSON.stringify(word));
    };
    socket.addEventListener('open', () => {
      delayMs = FIRST_DELAY_MS;
    });
    socket.addEventListener('message', ({ data }) => {
      const word = JSON.parse(String(data)) as ServerWord;
      switch (word.say) {
        case 'class':
          classroom.readersUrl.value = word.url;
          return;
        case 'recorded':
          classroom.isFollowing.value = !word.mayAct;
          beside = word.beside;
          if (session.model.peek() === undefined) {
            void load(session, readLink(location.hash), beside);
          }
          if (word.mayAct) stopReporting = reportPlace(session, say);
          return;
        case 'changed':
          void load(session, placeOf(session), beside);
          return;
        case 'session': {
          classroom.isFollowing.value = !word.mayAct;
          const isFirst = live === undefined;
          live ??= new LiveSession(session, readLink(location.hash));
          session.live.value = live;
          if (isFirst && word.mayAct) session.actions.provide(liveActions(live, session));
          live.begin(word, say);
          const { live: link } = readLink(location.hash);
          if (isFirst && link !== undefined && word.mayAct) say({ say: 'hello', link });
          return;
        }
        case 'go':
          if (classroom.isFollowing.peek()) {
            classroom.presenter.value = word;
            classroom.catchUp();
          } else live?.hear(word);
          return;
        default:
          live?.hear(word);
      }
    });
    socket.addEventListener('close', ({ code }) => {
      stopReporting?.();
      live?.lose();
      if (code === MESSAGE_TOO_BIG) live?.hear({ say: 'told', tone: 'problem', text: TOO_LONG });
      if (session.model.peek() === undefined && live === undefined) {
        session.fail('the command that opened this page does not answer: is it still running?');
      }
      window.setTimeout(open, delayMs);
      delayMs = Math.min(LONGEST_DELAY_MS, delayMs * 2);
    });
  };
  open();
}

/** Sends the presenter's position to the server, so that readers' pages can follow, until the returned function is called. */
function reportPlace({ runs, event }: Session, say: (word: PageWord) => void): () => void {
  return effect(() => {
    const [fork, n] = [runs.fork.value?.id, event.value?.n];
    if (fork !== undefined && n !== undefined) say({ say: 'at', fork, n });
  });
}

async function load(session: Session, link: PageLink, beside: readonly string[]): Promise<void> {
  const file = session.fileName.peek();
  try {
    const response = await fetch('trace');
    if (!response.ok || response.body === null) return session.fail(await response.text());
    const read = await readAnyFrom(response.body);
    // Keep the file that the reader has opened while the server's trace was on its way.
    if (session.fileName.peek() !== file) return;
    session.open(read, link);
    for (const [index, name] of beside.entries()) {
      const other = await fetch(`trace-${index + 1}`);
      if (other.ok && other.body !== null) {
        session.openBeside(await readAnyFrom(other.body), name);
      }
    }
    if (link.fork !== undefined && link.n !== undefined) {
      session.navigation.seekIn(link.fork, link.n);
    }
    // The presenter's position may have come before the traces.
    session.classroom.catchUp();
  } catch {
    session.fail(
      'the trace could not be fetched: is the command that opened this page still running?',
    );
  }
}
