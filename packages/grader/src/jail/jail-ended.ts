/** Why a jail's process ended. */
export type WhyEnded =
  | /** A handler exceeded its time limit. */ 'time'
  | /** A test exceeded its limit of processor time. */ 'budget'
  | /** It exceeded its memory limit. */ 'memory'
  | /** It ended by itself. */ 'exit'
  | /** It sent more data in one run than allowed. */ 'flood'
  | /** It sent invalid data. */ 'protocol'
  | /** A program printed a line that is no answer. */ 'stray-line'
  | /** The grader closed it. */ 'closed';

const SENTENCES: Readonly<Record<WhyEnded, string>> = {
  time: 'it did not return in time and was stopped',
  budget: 'the test exceeded its limit of processor time and was stopped',
  memory: 'it exceeded its memory limit and was stopped',
  exit: 'the process with the code ended by itself',
  flood: 'it sent more data in one run than allowed and was stopped',
  protocol: 'the process with the code sent invalid data and was stopped',
  'stray-line': 'the program wrote a line that is no valid answer and was stopped',
  closed: 'the jail was closed',
};

/** The process with the student's code has ended, with all of its nodes. */
export class JailEnded extends Error {
  override readonly name = 'JailEnded';
  readonly why: WhyEnded;

  constructor(why: WhyEnded) {
    super(SENTENCES[why]);
    this.why = why;
  }
}

/** The jail could not be started: the machine's fault, never the code's. */
export class JailUnavailable extends Error {
  override readonly name = 'JailUnavailable';
}
