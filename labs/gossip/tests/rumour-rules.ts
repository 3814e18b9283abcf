import { invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Gossip } from '../contract.ts';
import { cycleAt, type Manner } from '../given.ts';
import { cycles, isRumour, learnings, mannerText, type Sites } from './sites.ts';

/** No site invents a rumour: each goes back to a request. */
export const heardFromSomebody = invariant<Gossip>(
  'a site learns a rumour once, and only if it was told or another spread it to it',
  (report) => {
    const heard = new Set<string>();
    const learned = new Map<string, number>();
    return (act) => {
      if (act.kind === 'requested') heard.add(`${act.node} ${act.request.rumour}`);
      if (act.kind === 'delivered') heard.add(`${act.node} ${act.message.rumour}`);
      if (act.kind !== 'output' || act.output !== 'learned') return;
      const it = `${act.node} ${act.data.rumour}`;
      if (!heard.has(it)) report(`${act.node} learned "${act.data.rumour}" from nobody`);
      const before = learned.get(it);
      if (before !== undefined) report(learnedAgain(act.node, act.data.rumour, before));
      learned.set(it, act.event);
    };
  },
  {
    advice:
      'Remember every rumour that you have heard, also when you have lost interest in it: only then can you tell what is news.',
  },
);

function learnedAgain(node: NodeId, rumour: string, event: number): string {
  return `${node} learned "${rumour}" a second time: it had learned it at #${event}`;
}

const KEEP_THE_CYCLE =
  'Keep with each rumour the cycle in which you learned it, by your own clock, and never change it. Compare it with the cycle that the message carries: a late message is of an earlier cycle than the present one.';

/** Explains a wrong answer by three cycles: those of the contact, of the answer, and of the site's learning of the rumour. */
function whyWrongAnswer(
  contact: number,
  present: number,
  since: number,
): { readonly sentence: string; readonly advice: string } {
  if (since === contact && contact === present) {
    return {
      sentence: ', so only after that cycle had begun',
      advice:
        'A site knew a rumour only if it learned it in an earlier cycle than that of the contact: compare with <, not with <=. It is not enough that the site knows the rumour now. Keep with each rumour the cycle in which you learned it, by your own clock.',
    };
  }
  if (contact >= present || !Number.isFinite(since))
    return { sentence: '', advice: KEEP_THE_CYCLE };
  const sentence = `. The contact was late: it came in cycle ${present}`;
  if (since < contact) return { sentence, advice: KEEP_THE_CYCLE };
  return {
    sentence,
    advice:
      since < present
        ? `That answer is right for cycle ${present}, but the contact asks about cycle ${contact}. The site knew the rumour only if it learned it before message.cycle: do not compare with the present cycle. A site learns a rumour in the cycle of its own clock, not in that of the message that brings it.`
        : `The answer is true only if the site learned the rumour before cycle ${contact}, not if it learned it later. ${KEEP_THE_CYCLE}`,
  };
}

/** A site's answers must agree with the cycle in which it heard the rumour. */
export const feedbackIsOfTheCyclesStart = invariant<Gossip>(
  'a contact is answered with whether the site knew the rumour when the cycle began',
  (report) => {
    const learnedIn = new Map<string, number>();
    const tiredAt = new Map<string, number>();
    return (act) => {
      if (act.kind === 'output' && act.output === 'tired') {
        tiredAt.set(`${act.node} ${act.data.rumour}`, act.event);
      }
      if (act.kind === 'output' && act.output === 'learned') {
        learnedIn.set(`${act.node} ${act.data.rumour}`, cycleAt(act.atMs));
      }
      if (act.kind !== 'sent' || act.message.kind !== 'feedback') return;
      const { rumour, cycle, knew } = act.message;
      const since = learnedIn.get(`${act.node} ${rumour}`) ?? Infinity;
      if (knew === since < cycle) return;
      const truth = Number.isFinite(since)
        ? `it learned it in cycle ${since}`
        : 'it has not learned it';
      const tired = tiredAt.get(`${act.node} ${rumour}`);
      const { sentence, advice } = whyWrongAnswer(cycle, cycleAt(act.atMs), since);
      report(
        `${act.node} answered that it ${knew ? 'knew' : 'did not know'} "${rumour}" when cycle ${cycle} began: ${truth}${sentence}`,
        undefined,
        tired === undefined
          ? advice
          : `${advice} ${act.node} lost interest at #${tired}: that changes nothing about its answers.`,
      );
    };
  },
  { advice: KEEP_THE_CYCLE },
);

interface Interest {
  readonly manner: Manner;
  counter: number;
  /** The cycle of the contact that is still to be judged; -1 if there is none. */
  contactIn: number;
  isUseful: boolean;
  isOver: boolean;
  /** The event at which the site lost interest. */
  tiredAt?: number;
  /** The last cycle in which the site spread the rumour, and the event. */
  spread?: { readonly cycle: number; readonly event: number };
  /** The feedback that answered the last contact in its cycle. */
  answer?: { readonly knew: boolean; readonly event: number } | undefined;
}

const JUDGE_ONCE =
  'Judge each contact once, when the next cycle begins. A counter ends the interest as soon as it has reached k. With feedback, a useful contact sets the counter back to 0. A contact that was not answered in its cycle was of no use, and an answer to an earlier contact, or about another rumour, says nothing of this one. To hear the rumour from others changes nothing.';

/** Recomputes each site's counter from its contacts and their answers. */
export const interestIsLostByTheRule = invariant<Gossip>(
  'a site loses interest after k contacts in a row that count, not before and not after',
  (report, cluster) => {
    const interests = new Map<string, Interest>();
    const of = (node: NodeId, rumour: string): Interest | undefined =>
      interests.get(`${node} ${rumour}`);
    return (act) => {
      if (act.kind === 'requested') watch(interests, act.node, act.request);
      if (act.kind === 'delivered') {
        const { message } = act;
        if (message.kind === 'rumour') return watch(interests, act.node, message);
        const interest = of(act.node, message.rumour);
        if (interest === undefined || message.cycle !== interest.contactIn) return;
        if (cycleAt(act.atMs) !== message.cycle) return;
        interest.isUseful = !message.knew;
        interest.answer = { knew: message.knew, event: act.event };
      }
      if (act.kind === 'sent' && act.message.kind === 'rumour') {
        const { rumour, cycle } = act.message;
        const interest = of(act.node, rumour);
        if (interest === undefined) {
          return report(
            `${act.node} spread "${rumour}", but no request or message has brought it that rumour`,
            act,
            'Send each rumour exactly as it came. A rumour may contain any character: if you put it into the name of a timer or another text, do not split that text at a separator.',
          );
        }
        if (interest.contactIn === cycle) {
          return report(`${act.node} spread "${rumour}" twice in cycle ${cycle}: once is the rule`);
        }
        judge(interest);
        if (interest.isOver) {
          report(
            `${act.node} spread "${rumour}" and had lost interest`,
            act,
            interest.tiredAt === act.event
              ? 'When you output tired, send nothing more for that rumour, not even in the same cycle. Go on with the next rumour.'
              : 'A rumour is hot only once. After tired, it stays known and is never spread again, also if a request or another site brings it once more. If several are hot, remove that very rumour, not the first or the last of your list.',
          );
        }
        const { manner, counter, spread } = interest;
        if (mannerText(act.message.manner) !== mannerText(manner)) {
          report(
            `${act.node} learned "${rumour}" with ${mannerText(manner)}, and spread it with ${mannerText(act.message.manner)}`,
            act,
            'Keep a manner for each rumour: the one with which you learned it. Send that manner with the rumour, and let no later request or message replace it.',
          );
        }
        if (
          spread !== undefined &&
          cycleAt(act.atMs) > spread.cycle + 1 &&
          !learnedAsItBegan(cluster, act.node, spread.cycle + 1)
        ) {
          report(
            `${act.node} spread "${rumour}" in cycle ${spread.cycle} (#${spread.event}) and in cycle ${cycleAt(act.atMs)}, but not in cycle ${spread.cycle + 1}`,
            cluster.acts.find(
              (one) =>
                one.kind === 'timer' &&
                one.node === act.node &&
                cycleAt(one.atMs) === spread.cycle + 1,
            ) ?? act,
            'When a cycle begins, judge and spread every hot rumour, and set the timer for the next cycle. If you lose interest in one rumour, go on with the others.',
          );
        }
        if (manner.by === 'counter' && counter >= manner.k) {
          report(
            `${act.node} spread "${rumour}" once more after ${countedContacts(counter)} (${mannerText(manner)})${lastContact(interest)}`,
            act,
            `${otherAnswer(cluster, act.node, rumour, interest)}${withOtherManner(cluster, act.node, manner, adviceIfTooLate(interest), (other) => other.k > manner.k)}`,
          );
        }
        interest.contactIn = cycle;
        interest.isUseful = false;
        interest.answer = undefined;
        interest.spread = { cycle: cycleAt(act.atMs), event: act.event };
      }
      if (act.kind !== 'output' || act.output !== 'tired') return;
      const interest = of(act.node, act.data.rumour);
      if (interest === undefined) return report(`${act.node} is tired of what it never heard`);
      if (interest.isOver) {
        return report(
          `${act.node} output a second time that it is tired of "${act.data.rumour}"`,
          act,
          'When you output tired, remember that the rumour is no longer hot. Later cycles neither judge it nor spread it. If several are hot, remove that very rumour, not the first or the last of your list.',
        );
      }
      judge(interest);
      interest.isOver = true;
      interest.tiredAt = act.event;
      const { manner, counter, spread } = interest;
      if (
        spread !== undefined &&
        cycleAt(act.atMs) > spread.cycle + 1 &&
        !learnedAsItBegan(cluster, act.node, spread.cycle + 1)
      ) {
        report(
          `${act.node} spread "${act.data.rumour}" in cycle ${spread.cycle} (#${spread.event}) but not in cycle ${spread.cycle + 1}, and output tired only in cycle ${cycleAt(act.atMs)}`,
          act,
          'When a cycle begins, judge every hot rumour: spread it, or output tired at once. If you lose interest in one rumour, go on with the others, and set the timer again as long as any is hot.',
        );
      }
      if (counter < (manner.by === 'counter' ? manner.k : 1)) {
        report(
          `${act.node} lost interest in "${act.data.rumour}" after ${countedContacts(counter)} (${mannerText(manner)})${lastContact(interest)}`,
          act,
          withOtherManner(
            cluster,
            act.node,
            manner,
            adviceIfTooSoon(interest),
            (other) => other.k < manner.k,
          ),
        );
      }
    };
  },
  {
    isTimed: true,
    advice: JUDGE_ONCE,
  },
);

function adviceIfTooLate({ manner, answer }: Interest): string {
  const judging =
    'When a cycle begins, first count the last contact. Keep a counter for each rumour, and lose interest as soon as it has reached k.';
  if (manner.counts === 'blind')
    return `With blind, every contact counts, and no answer sets the counter back. ${judging}`;
  const reset =
    'Only knew: false, for the present contact and in its cycle, sets the counter back. A late answer does not, and to hear the rumour again changes nothing.';
  return answer === undefined
    ? `A contact without an answer in its cycle counts like a useless one. So forget the last answer when you make a new contact. ${judging} ${reset}`
    : `${judging} Forget the last answer when you make a new contact: one useful contact does not make the later ones useful. ${reset}`;
}

/** Names a useful answer about another rumour, if the partner of a contact that counts gave one. Otherwise empty. */
function otherAnswer(cluster: Sites, node: NodeId, rumour: string, interest: Interest): string {
  if (interest.manner.counts === 'blind') return '';
  const counted = cluster
    .sent(isRumour)
    .filter((act) => act.node === node && act.message.rumour === rumour)
    .filter(({ event }) => event <= (interest.spread?.event ?? 0))
    .slice(-interest.counter);
  const [other] = cluster.delivered(
    (act) =>
      act.node === node &&
      act.message.kind === 'feedback' &&
      act.message.rumour !== rumour &&
      !act.message.knew &&
      counted.some(({ to, message }) => to === act.from && message.cycle === act.message.cycle),
  );
  if (other === undefined) return '';
  return `In cycle ${other.message.cycle} the partner ${other.from} also answered about "${other.message.rumour}", which it did not know (#${other.event}). An answer counts only for the rumour that it names. `;
}

function adviceIfTooSoon({ manner, answer }: Interest): string | undefined {
  if (manner.by === 'coin')
    return 'Throw the coin only after a contact that counts. With feedback, a useful contact does not count: keep its answer until the next cycle begins.';
  if (manner.counts === 'blind') return undefined;
  if (answer?.knew !== false)
    return 'Keep a counter and the last answer for each rumour. A useful contact sets the counter back to 0. Each other contact adds 1, once, whether it got an answer or not. A late answer adds nothing, and neither does a rumour that you hear again. Lose interest only when the counter has reached k.';
  return 'Store that answer with its rumour, and let no answer to an earlier contact replace it. When the next cycle begins, knew: false sets the counter back to 0. Only knew: true or a missing answer counts: do not take false for missing.';
}

/** A site that has met several manners may have judged by the wrong one. If two differ only in k, `fits` says whether that explains the failure. */
function withOtherManner(
  cluster: Sites,
  node: NodeId,
  manner: Manner,
  advice: string | undefined,
  fits: (other: Manner) => boolean,
): string | undefined {
  for (const act of cluster.acts) {
    if (act.kind !== 'requested' && act.kind !== 'delivered') continue;
    const came = act.kind === 'requested' ? act.request : act.message;
    if (act.node !== node || came.kind === 'feedback') continue;
    const { counts, by } = came.manner;
    if (counts === manner.counts && by === manner.by && !fits(came.manner)) continue;
    return `${advice ?? JUDGE_ONCE} Check the manner, too: ${node} also got "${came.rumour}" with ${mannerText(came.manner)} (#${act.event}). Each rumour keeps the manner with which the site learned it.`;
  }
  return advice;
}

function countedContacts(count: number): string {
  if (count === 0) return 'no contact that counts';
  return count === 1 ? 'a contact that counts' : `${count} contacts in a row that count`;
}

/** A site that learns a rumour just as a cycle begins may replace the timer that is due, as the starter does, and miss that cycle. */
function learnedAsItBegan(cluster: Sites, node: NodeId, cycle: number): boolean {
  return learnings(cluster).some((act) => act.node === node && act.atMs === cycles(cycle));
}

/** How the last contact ended, as one more sentence. Empty if answers do not count. */
function lastContact({ manner, spread, answer }: Interest): string {
  if (manner.counts === 'blind' || spread === undefined) return '';
  if (answer === undefined)
    return `. The last contact (#${spread.event}) got no answer in its cycle`;
  const was = answer.knew ? 'of no use: the partner knew' : 'useful: the partner did not know';
  return `. The last contact was ${was} the rumour (#${answer.event})`;
}

function watch(
  interests: Map<string, Interest>,
  node: NodeId,
  { rumour, manner }: { readonly rumour: string; readonly manner: Manner },
): void {
  const it = `${node} ${rumour}`;
  if (interests.has(it)) return;
  interests.set(it, { manner, counter: 0, contactIn: -1, isUseful: false, isOver: false });
}

function judge(interest: Interest): void {
  if (interest.contactIn === -1) return;
  const doesNotCount = interest.manner.counts === 'feedback' && interest.isUseful;
  interest.counter = doesNotCount ? 0 : interest.counter + 1;
  interest.contactIn = -1;
}
