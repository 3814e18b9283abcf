import { cookiesIn } from '../http/cookies.ts';

function refuseChange(): never {
  throw new TypeError('immutable');
}

const REFUSING = { value: refuseChange, writable: true, configurable: true };

/** Returns the headers of a response that `fetch` has received. Nobody may change them. */
export function fetchedHeaders(texts: Readonly<Record<string, string>>): Headers {
  const { 'set-cookie': cookies, ...others } = texts;
  const headers = new Headers(others);
  for (const cookie of cookies === undefined ? [] : cookiesIn(cookies))
    headers.append('set-cookie', cookie);
  return frozen(headers);
}

/** The copy refuses changes if the original does. */
export function copyOfHeaders(headers: Headers): Headers {
  const copy = new Headers(headers);
  return headers.set === refuseChange ? frozen(copy) : copy;
}

function frozen(headers: Headers): Headers {
  return Object.defineProperties(headers, { set: REFUSING, append: REFUSING, delete: REFUSING });
}
