import type { LawView } from '../../live/protocol.ts';
import { countText } from '../../model/count-text.ts';
import type { Session } from '../session.ts';
import type { LiveSession } from './live-session.ts';

interface LawsProps {
  readonly session: Session;
  readonly live: LiveSession;
}

/** The laws that the lab's tests check after every event, with their state in this fork. */
export function Laws({ session, live }: LawsProps) {
  const laws = live.laws.value.toSorted((one, other) => RANK[one.status] - RANK[other.status]);
  const broken = laws.filter(({ status }) => status === 'broken').length;
  const checked = laws.filter(({ status }) => status !== 'not checked').length;
  const { value: asking } = live.asking;
  const { value: answer } = live.answer;
  return (
    <section class="laws" aria-label="What must hold">
      <h2>
        Must hold{' '}
        {checked > 0 && (
          <small>{broken > 0 ? `${broken} of ${checked} broken` : `all ${checked} hold`}</small>
        )}
        {live.mayAct && (
          <button
            type="button"
            class="quiet"
            title="Tries every order of the pending events"
            onClick={() => (asking === undefined ? live.ask() : live.stopAsking())}
          >
            {asking === undefined ? 'Can any break?' : 'Stop'}
          </button>
        )}
      </h2>
      {asking !== undefined && (
        <p class="asking" role="status">
          Searching: {countText(asking.states)} states, every run of {asking.depth}{' '}
          {asking.depth === 1 ? 'step' : 'steps'} tried…
        </p>
      )}
      {answer !== undefined && asking === undefined && (
        <p class={`answer ${answer.verdict}`} role="status">
          {answer.text}
        </p>
      )}
      <ul>
        {laws.map((law) => (
          <Row key={law.rule} session={session} live={live} law={law} />
        ))}
        {laws.length === 0 && (
          <li class="note">This lab’s tests check no rule after every event.</li>
        )}
      </ul>
    </section>
  );
}

const RANK = { broken: 0, holds: 1, 'not checked': 2 };
const MARKS = { broken: '✗', holds: '✓', 'not checked': '–' };
const WORDS = { broken: 'broken', holds: 'holds', 'not checked': 'not checked here' };

function Row({ session, live, law }: LawsProps & { readonly law: LawView }) {
  const { rule, status, why, n, tests } = law;
  return (
    <li class={`law ${status.replace(' ', '-')}`}>
      <span class="mark" aria-hidden="true">
        {MARKS[status]}
      </span>
      <span class="unseen">{WORDS[status]}: </span>
      <span class="rule">
        {rule} <small title={tests.join(', ')}>{briefly(tests)}</small>
        {why !== undefined && (
          <span class="law-why">
            {status === 'not checked' ? `not checked: ${why}` : why}
            {n !== undefined && (
              <button type="button" class="quiet" onClick={() => session.seekNumber(n)}>
                #{n}
              </button>
            )}
          </span>
        )}
      </span>
      {status === 'holds' && live.mayAct && live.asking.value === undefined && (
        <button
          type="button"
          class="quiet ask"
          title="Can this break from here?"
          aria-label={`Can this break from here: ${rule}`}
          onClick={() => live.ask(rule)}
        >
          ?
        </button>
      )}
    </li>
  );
}

function briefly(tests: readonly string[]): string {
  const [first = '', second] = tests;
  if (tests.length <= 2) return tests.join(', ');
  return `${first}, ${second ?? ''} +${tests.length - 2}`;
}
