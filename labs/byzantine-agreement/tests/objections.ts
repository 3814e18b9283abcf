// Judges each new message of a correct replica by the messages that the replica had when it sent it.

import {
  type Checkpoint,
  CHECKPOINT_EVERY,
  type Commit,
  digestOf,
  type PbftMessage,
  type Prepare,
  type PrePrepare,
  primaryOf,
  type Reply,
  type ViewChange,
  WINDOW,
} from '../given.ts';
import { type Evidence, NO_PRE_PREPARE } from './evidence.ts';
import {
  baseOf,
  checkpointShortfall,
  prePrepareFlaw,
  requestWords,
  viewChangeFlaw,
  voteFlaw,
  WRONG_DIGEST,
} from './flaws.ts';
import { type Objection, O_ADVICE, RULES, SENDER_ADVICE } from './pbft-rule-texts.ts';

const TAKEN = 'has given that number to';

type Vote = PrePrepare | Prepare | Commit;

export function objectionTo(message: PbftMessage, known: Evidence): Objection | undefined {
  switch (message.kind) {
    case 'pre-prepare':
    case 'prepare':
    case 'commit': {
      const found = toPhase(message, known) ?? toView(message, known) ?? toWindow(message, known);
      return (
        found && [
          found[0],
          `sent a ${message.kind} for number ${message.sequence} in view ${message.view}, but ${found[1]}`,
          found[2],
        ]
      );
    }
    case 'reply':
      return toReply(message, known);
    case 'checkpoint':
      return toCheckpoint(message, known);
    case 'view-change':
      return toViewChange(message, known);
    case 'new-view': {
      if (known.own('new-view').some(({ view }) => view === message.view))
        return ['oneNewView', `sent a second, different new-view for view ${message.view}`];
      const flaw = known.flawOf(message);
      if (flaw === undefined) return undefined;
      // A false digest may also come from a certificate that the primary has not checked.
      const isOwnDigest =
        flaw.endsWith(WRONG_DIGEST) &&
        message.viewChanges.every((one) => !viewChangeFlaw(known.group, one));
      return [
        'newView',
        `sent a new-view that ${flaw}`,
        isOwnDigest ? SENDER_ADVICE.digest : undefined,
      ];
    }
    default:
      return undefined;
  }
}

function toPhase(vote: Vote, known: Evidence): Objection | undefined {
  const { kind, view, sequence, digest } = vote;
  const earlier = [...known.own('pre-prepare'), ...known.own('prepare'), ...known.own('commit')];
  if (
    earlier.some((one) => one.view === view && one.sequence === sequence && one.digest !== digest)
  ) {
    return ['oneRequest', 'it has voted for another request with that view and number'];
  }
  if (vote.kind === 'pre-prepare') {
    const flaw = prePrepareFlaw(known.group, vote);
    const advice = flaw === WRONG_DIGEST ? SENDER_ADVICE.digest : SENDER_ADVICE.proposal;
    return flaw ? ['accepted', `it ${flaw}`, advice] : undefined;
  }
  if (kind === 'prepare' && known.node === primaryOf(view, known.group)) {
    return ['prepared', 'it is the primary, whose vote is its pre-prepare', SENDER_ADVICE.primary];
  }
  const flaw = kind === 'prepare' ? known.lacksPrePrepare(vote) : known.notPrepared(vote);
  if (kind === 'prepare' && flaw === NO_PRE_PREPARE)
    return ['accepted', flaw, SENDER_ADVICE.prepare];
  if (kind === 'prepare' && flaw && isInO(vote, known))
    return ['accepted', `${flaw}. It came in the O of a new-view`, O_ADVICE.checked];
  return flaw ? [kind === 'prepare' ? 'accepted' : 'prepared', flaw] : undefined;
}

function isInO(vote: Vote, known: Evidence): boolean {
  return known
    .all('new-view')
    .some(({ prePrepares }) => prePrepares.some((one) => !voteFlaw(known.group, one, vote)));
}

function toView({ kind, view, sequence, digest }: Vote, known: Evidence): Objection | undefined {
  const later = [...known.own('view-change'), ...known.own('prepare')].find(
    (one) => one.view > view,
  );
  if (later) return ['presentView', `it has sent a ${later.kind} for view ${later.view}`];
  if (view === 0) return undefined;
  const newViews = known.all('new-view').filter((one) => one.view === view);
  if (newViews.length === 0) {
    if (kind !== 'pre-prepare') return ['presentView', 'it has no new-view for that view'];
    // A primary may send its view-change and its new-view later in the same handler.
    const others = known
      .all('view-change')
      .filter((one) => one.view === view && one.signer !== known.node);
    return new Set(others.map(({ signer }) => signer)).size >= 2 * known.group.f
      ? undefined
      : [
          'presentView',
          'it has sent no new-view for that view, and has too few view-changes for one',
        ];
  }
  const flaws = newViews.map((newView) => {
    const flaw = known.flawOf(newView);
    if (flaw !== undefined) return flaw;
    if (sequence <= baseOf(newView)) return `begins after the stable checkpoint ${baseOf(newView)}`;
    const other = newView.prePrepares.find(
      (one) => one.sequence === sequence && one.digest !== digest,
    );
    return other && `${TAKEN} ${requestWords(other.request)}`;
  });
  if (flaws.includes(undefined)) return undefined;
  const last = flaws.at(-1);
  return ['newView', `the new-view ${last}`, last?.startsWith(TAKEN) ? O_ADVICE.first : undefined];
}

function toWindow({ sequence }: Vote, known: Evidence): Objection | undefined {
  if (known.mayBeStable(sequence - WINDOW)) return undefined;
  const needed = Math.ceil((sequence - WINDOW) / CHECKPOINT_EVERY) * CHECKPOINT_EVERY;
  const messages = known.all('checkpoint').filter((one) => one.sequence === needed);
  const few = checkpointShortfall(
    known.group,
    2 * known.group.f + 1,
    messages.toReversed(),
    messages[0] ?? { sequence: needed },
  );
  return ['window', `that needs the stable checkpoint ${needed}, for which it has ${few}`];
}

function toReply({ client, timestamp, result }: Reply, known: Evidence): Objection | undefined {
  const states = known.states();
  const due = [...states.values()].find(({ last }) => last[client]?.timestamp === timestamp)?.last[
    client
  ];
  if (due?.result === result) return undefined;
  const deed = `replied "${result}" to ${client}`;
  if (due)
    return [
      'inOrder',
      `${deed}, but the committed requests, each executed once, give "${due.result}"`,
    ];
  const proposals = known
    .all('pre-prepare')
    .filter(({ request }) => request?.signer === client && request.timestamp === timestamp);
  const committed = proposals.find((one) => !known.notCommitted(one));
  if (committed === undefined) {
    const last = proposals.at(-1);
    if (last) return ['committed', `${deed}, but ${known.notCommitted(last)}`];
    return [
      'committed',
      `${deed}, but none of its pre-prepares and proven checkpoints has a request of ${client} with the timestamp ${timestamp}`,
      SENDER_ADVICE.reply,
    ];
  }
  const why = states.has(committed.sequence)
    ? 'a later request of that client has a lower number'
    : 'a lower number has not committed there';
  return ['inOrder', `${deed} for number ${committed.sequence}, but ${why}`];
}

function toCheckpoint({ sequence, state }: Checkpoint, known: Evidence): Objection | undefined {
  const deed = `sent a checkpoint for number ${sequence}`;
  const due = known.states().get(sequence);
  if (sequence % CHECKPOINT_EVERY !== 0)
    return ['checkpoint', `${deed}, which is no multiple of ${CHECKPOINT_EVERY}`];
  if (due === undefined)
    return ['checkpoint', `${deed}, but not all numbers up to it have committed there`];
  if (digestOf(due) === digestOf(state)) return undefined;
  return [
    'checkpoint',
    `${deed} with the state ${JSON.stringify(state)}, not ${JSON.stringify(due)}`,
  ];
}

function toViewChange(message: ViewChange, known: Evidence): Objection | undefined {
  const flaw = viewChangeFlaw(known.group, message);
  if (flaw !== undefined) {
    const isOfProof = flaw === viewChangeFlaw(known.group, { ...message, certificates: [] });
    return [
      'viewChange',
      `sent a view-change that ${flaw}`,
      isOfProof ? SENDER_ADVICE.proof : undefined,
    ];
  }
  const omitted = known
    .own('commit')
    .find(
      ({ sequence, view }) =>
        sequence > message.sequence &&
        view < message.view &&
        !message.certificates.some(
          ({ prePrepare }) => prePrepare.sequence === sequence && prePrepare.view >= view,
        ),
    );
  return (
    omitted && [
      'viewChange',
      `sent a view-change without the certificate for number ${omitted.sequence}, which prepared there in view ${omitted.view}`,
      omitted.digest === digestOf(null)
        ? `${RULES.viewChange[1]} ${SENDER_ADVICE.nullCertificate}`
        : undefined,
    ]
  );
}
