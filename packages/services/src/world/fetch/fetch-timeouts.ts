import { codedError } from '../coded-error.ts';
import type { Answer, HttpClient } from '../http/http-client.ts';
import type { HttpRequest } from '../http/http-data.ts';
import type { Timeout, Timers } from '../timers.ts';

/** The defaults of undici, which is the `fetch` of Node.js. */
const CONNECT = { ms: 10_000, code: 'UND_ERR_CONNECT_TIMEOUT', message: 'Connect Timeout Error' };
const HEADERS = { ms: 300_000, code: 'UND_ERR_HEADERS_TIMEOUT', message: 'Headers Timeout Error' };

/**
 * Sends a request that fails if its connection or its response takes too long.
 *
 * @returns a function that gives up the request
 */
export function askInTime(
  client: HttpClient,
  timers: Timers,
  url: URL,
  request: HttpRequest,
  answer: Answer,
): () => void {
  let timer: Timeout | undefined;
  const waitFor = ({ ms, code, message }: typeof CONNECT): void => {
    timer?.close();
    const fail = (): void => {
      giveUp();
      answer.error(codedError(code, message));
    };
    timer = timers.setForFetch(fail, ms);
  };
  const ending =
    <Args extends unknown[]>(end: (...args: Args) => void) =>
    (...args: Args): void => {
      timer?.close();
      end(...args);
    };
  waitFor(client.hasIdle(url) ? HEADERS : CONNECT);
  const giveUp = client.ask(url, request, {
    opened: () => waitFor(HEADERS),
    response: ending(answer.response),
    error: ending(answer.error),
    closed: ending(answer.closed),
  });
  return ending(giveUp);
}
