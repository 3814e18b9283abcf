// Recognises the words with which stores and their drivers say that a read found nothing.

const MISSING_KEY =
  /^(err)?.?(no.?(such.?)?key|(key.?)?(not.?found|does.?not.?exist))$|^(http )?404( not found)?$/i;

/** These errors come from the drivers of Redis and SQL in Go. */
const OF_A_DRIVER = /^(redis: nil|(sql: )?no rows in result set)$/i;

/** Whether an error says that this key is missing. It may quote the key, and begin with the store's name. */
export function saysKeyIsMissing(error: string, key: unknown): boolean {
  if (MISSING_KEY.test(error) || OF_A_DRIVER.test(error)) return true;
  const words = error.split(/[\s:'"`]+/).filter((word) => word !== '' && word !== String(key));
  const ofStore = /^\w+: (no such )?key\b/i.test(error) ? 1 : 0;
  return MISSING_KEY.test(words.slice(ofStore).join(' '));
}

/** Whether an error may be about a missing key, or about something else that is missing. */
export function mayMeanMissingKey(error: string): boolean {
  return /not.?found|not.?exist|no.?such|missing|key.?error|\b404\b/i.test(error);
}

/** Databases and languages write no value in these ways. */
export function isNullText(cell: string): boolean {
  return /^(null|none|nil|\(nil\)|<nil>|\\N)$/i.test(cell);
}
