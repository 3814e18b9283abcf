import type { WebSocket } from 'ws';
import {
  FRAMES_A_SECOND,
  type PageWord,
  pageWordSchema,
  type ServerWord,
} from '../live/protocol.ts';

/** A page that is open somewhere. */
export interface Page {
  /** False for a reader's page, which only follows the presenter. */
  readonly mayAct: boolean;
  reply(word: ServerWord): void;
}

/** What a server shows: greets new pages and answers their messages. */
export interface Show {
  /** The first messages to a new page. */
  greet(page: Page): readonly ServerWord[];
  hear(word: PageWord, page: Page): Promise<void>;
  close(): void;
}

/** Most unsent bytes for a page. A page that falls further behind is disconnected. */
const MOST_UNREAD = 64 * 1024 * 1024;
/** The messages that a reader's page may send. All others need the presenter's page. */
const READERS_WORDS: readonly PageWord['say'][] = ['pending'];

/** The connected pages. Checks their messages and limits how many they send. */
export class Pages {
  readonly #pages = new Map<WebSocket, Page>();
  /** The presenter's latest position, for readers who come later. */
  #place: ServerWord | undefined;

  /** Sends a message to every page, or only to readers' pages. */
  tell(word: ServerWord, isForReaders = false): void {
    for (const page of this.#pages.values()) {
      if (!isForReaders || !page.mayAct) page.reply(word);
    }
  }

  /**
   * Adds a page. An invalid message is refused, but does not disconnect the page.
   *
   * @param readersUrl the address that the presenter gives away; undefined without readers
   */
  add(socket: WebSocket, mayAct: boolean, show: Show, readersUrl: string | undefined): void {
    const page: Page = {
      mayAct,
      reply: (word) => {
        if (socket.bufferedAmount > MOST_UNREAD) socket.terminate();
        else if (socket.readyState === socket.OPEN) socket.send(JSON.stringify(word));
      },
    };
    const pace = new Pace();
    this.#pages.set(socket, page);
    // ws closes the socket itself. terminate() could reset it before the page has read the status code.
    socket.on('error', () => {});
    socket.on('close', () => this.#pages.delete(socket));
    socket.on('message', (data, isBinary) => {
      if (!pace.admits()) {
        socket.close(1008, 'too many messages per second');
        return;
      }
      const word = isBinary ? undefined : wordIn(String(data));
      if (word === undefined) {
        page.reply(problem('the server does not know this message: reload the page'));
      } else if (!mayAct && !READERS_WORDS.includes(word.say) && word.say !== 'hello') {
        page.reply(problem('only the presenter can change the run: this page follows'));
      } else if (word.say === 'at') {
        this.#place = { say: 'go', fork: word.fork, n: word.n };
        this.tell(this.#place, true);
      } else if (mayAct || word.say !== 'hello') {
        void show.hear(word, page);
      }
    });
    if (mayAct && readersUrl !== undefined) page.reply({ say: 'class', url: readersUrl });
    for (const word of show.greet(page)) page.reply(word);
    if (!mayAct && this.#place !== undefined) page.reply(this.#place);
  }

  /** Disconnects all pages. */
  close(): void {
    for (const socket of this.#pages.keys()) socket.terminate();
  }
}

function problem(text: string): ServerWord {
  return { say: 'told', tone: 'problem', text };
}

function wordIn(text: string): PageWord | undefined {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    return undefined;
  }
  return pageWordSchema.safeParse(json).data;
}

/** A rate limit: a number of messages per second, and twice that number in a burst. */
class Pace {
  #left = 2 * FRAMES_A_SECOND;
  #at = performance.now();

  admits(): boolean {
    const now = performance.now();
    const more = ((now - this.#at) / 1000) * FRAMES_A_SECOND;
    this.#left = Math.min(2 * FRAMES_A_SECOND, this.#left + more) - 1;
    this.#at = now;
    return this.#left >= 0;
  }
}
