// Finds rows whose failure shows only beside the other rows of their file.

import { errorIn, fieldLike, HTTP_STATUS, isOk, SUCCESS, TIMEOUT } from './answer.ts';
import { saysKeyIsMissing } from './missing-key.ts';
import { type Fields, kindIn, returnsValue } from './vocabulary.ts';

/** Returns a function that says whether a row's request got no response. */
export function unansweredAmong(rows: readonly Fields[]): (fields: Fields) => boolean {
  const textIn = (fields: Fields, name: RegExp): string => String(fieldLike(fields, name) ?? '');
  // Some logs have a status only for failures, or only for reads.
  const kindsWithStatus = new Set(
    rows.filter((fields) => /^2\d\d\b/.test(textIn(fields, HTTP_STATUS))).map(kindIn),
  );
  // Where most outcomes are empty, somebody has filled in only the doubtful ones.
  const kindsWithOutcome = new Set(
    [...Map.groupBy(rows, kindIn)]
      .filter(
        ([, own]) =>
          own.filter(({ outcome }) => isOk(outcome)).length >= own.filter(lacksOutcome).length,
      )
      .map(([kind]) => kind),
  );
  // Any other number is the limit of the wait.
  const timeouts = new Set(rows.map((fields) => textIn(fields, TIMEOUT)));
  const isFlag = timeouts.size > 1 && timeouts.isSubsetOf(new Set(['', '0', '1']));
  return (fields) => {
    const kind = kindIn(fields);
    const answer = fields['output'] ?? (returnsValue(kind) ? fields['value'] : undefined);
    // "not found" is an answer, too.
    if ((answer ?? '') !== '' || saysKeyIsMissing(errorIn(fields), fields['key'])) return false;
    return (
      (kindsWithOutcome.has(kind) && lacksOutcome(fields)) ||
      (isFlag && textIn(fields, TIMEOUT) === '1') ||
      (kindsWithStatus.has(kind) && textIn(fields, HTTP_STATUS) + textIn(fields, SUCCESS) === '')
    );
  };
}

const lacksOutcome = ({ outcome }: Fields): boolean => (outcome ?? '') === '';
