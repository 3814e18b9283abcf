/**
 * The words before the name of an explored property that is broken. The name alone reads as if the property held.
 *
 * `recorded` is the form that `mutants/failures.json` and the verdicts of a class have. It must not change.
 */
export const UNMET_WORDS = {
  always: { said: 'this does not hold: ', recorded: '' },
  sometimes: { said: 'this happened in no run: ', recorded: 'in none of all runs: ' },
  eventually: { said: 'this does not happen in every run: ', recorded: 'not in every run: ' },
} as const;
