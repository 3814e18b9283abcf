// Repeats OM(m) on each loyal lieutenant's messages, to find its first wrong step.

import type { NodeId } from '@netsplit/simulator';
import { COMMANDER, DEFAULT_ORDER, oralDepth, type Order } from '../../given.ts';
import { type Cause, lateness, type Outcome } from './cause.ts';

type Path = readonly NodeId[];

const named = (path: Path): string =>
  `[${path.map((one) => (one === '' ? '""' : one)).join(', ')}]`;

export function oralCause(outcome: Outcome): Cause | undefined {
  const replays = outcome.loyal.map((node) => replay(outcome, node));
  return (
    replays.map(({ wrongRelay }) => wrongRelay()).find(Boolean) ??
    replays.map(({ wrongVote }) => wrongVote()).find(Boolean)
  );
}

function replay({ cluster, loyal, decided }: Outcome, node: NodeId) {
  const m = oralDepth(cluster.nodes.length);
  const receivers = (path: Path): Path =>
    path.length > m ? [] : cluster.nodes.filter((one) => one !== node && !path.includes(one));
  const extensions = (path: Path): Path[] => receivers(path).map((one) => path.concat(one));
  const paths: Path[] = [[COMMANDER]];
  for (const path of paths) paths.push(...extensions(path));
  const keys = new Set(paths.map(named));

  const inbox = cluster
    .delivered((act) => act.node === node)
    .flatMap((act) => {
      if (act.message?.kind !== 'oral' || !Array.isArray(act.message.path)) return [];
      const { path, order } = act.message;
      const key = named(path);
      let flaw = lateness(act.atMs, path.length);
      if (!keys.has(key)) flaw = `OM(${m}) has no such path to ${node}`;
      if (path.at(-1) !== act.from) flaw = 'the path does not end in its sender';
      return [
        {
          act,
          key,
          order,
          flaw,
          words: `${node} got ${order} with the path ${key} from ${act.from}`,
        },
      ];
    });
  const outbox = cluster
    .sent((act) => act.node === node)
    .flatMap((act) =>
      act.message?.kind === 'oral' && Array.isArray(act.message.path)
        ? [{ act, key: named(act.message.path), order: act.message.order }]
        : [],
    );
  const valid = (path: Path) => inbox.filter(({ key, flaw }) => key === named(path) && !flaw);
  const relays = (path: Path) => outbox.filter(({ key }) => key === named([...path, node]));
  // Of two valid orders on one path, the lieutenant may pass on either.
  const counted = (path: Path) =>
    valid(path).find(({ order }) => order === relays(path)[0]?.order) ?? valid(path)[0];
  const orderOn = (path: Path): Order => counted(path)?.order ?? DEFAULT_ORDER;

  function valueOf(path: Path): Order {
    const votes = [orderOn(path), ...extensions(path).map(valueOf)];
    return (
      votes.find((order) => 2 * votes.filter((one) => one === order).length > votes.length) ??
      DEFAULT_ORDER
    );
  }

  function wrongRelay(): Cause | undefined {
    for (const path of paths.filter(({ length }) => length <= m)) {
      const due = orderOn(path);
      const wrong = relays(path).find(({ order }) => order !== due);
      if (wrong) {
        const source = inbox.find(
          ({ act, key, order }) =>
            key === named(path) && order === wrong.order && act.event <= wrong.act.event,
        );
        return source
          ? [
              `${source.words} and passed it on, although ${source.flaw ?? `it had passed on ${due}`}`,
              source.act,
            ]
          : [
              `${node} passed on ${wrong.order} for the path ${named(path)}, whose order is ${due}`,
              wrong.act,
              'For each path, pass on the order that came along that very path, or DEFAULT_ORDER if none has come by the end of its round.',
            ];
      }
      const source = counted(path);
      const left = receivers(path).find(
        (to) => loyal.includes(to) && !relays(path).some(({ act }) => act.to === to),
      );
      if (source && left && due !== DEFAULT_ORDER)
        return [
          `${source.words}, and has not passed it on to ${left} as ${named([...path, node])}`,
          source.act,
        ];
    }
    return undefined;
  }

  function wrongVote(): Cause | undefined {
    const due = valueOf([COMMANDER]);
    if ((decided.get(node) ?? due) === due) return undefined;
    const votes = [
      `${orderOn([COMMANDER])} for ${COMMANDER}`,
      ...extensions([COMMANDER]).map((path) => `${valueOf(path)} for ${path.at(-1)}`),
    ];
    const tally = `With ${DEFAULT_ORDER} for each missing order, ${node} must count ${votes.join(', ')}, which gives ${due}`;
    const used = new Set(paths.map(counted));
    const stray = inbox.find((one) => !used.has(one) && one.order !== due);
    if (stray)
      return [
        `${stray.words}, which must not count: ${stray.flaw ?? 'that path has its order already'}. ${tally}`,
        stray.act,
      ];
    const at = inbox.find(({ order }) => order !== due)?.act;
    // With m above 1, the lieutenant may have counted other votes than these.
    const attacks = paths.filter((path) => orderOn(path) === 'attack');
    if (m > 1 || 2 * attacks.length !== paths.length) return [tally, at];
    return [
      `${tally}: it is a tie`,
      at,
      'A tie gives DEFAULT_ORDER, whichever vote is the first, the last or your own. Attack needs more than half of the votes, so compare with >, not >=. The order that you got yourself is one vote, and so is each missing order.',
    ];
  }

  return { wrongRelay, wrongVote };
}
