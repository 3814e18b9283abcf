import type { EventKind } from '../../model/columns.ts';
import type { ClusterPicture, PictureMessage, PictureNode } from '../../model/picture/cluster.ts';

const WIDTH = 340;
const HEIGHT = 196;
/** Nodes are smaller in larger clusters, and have no names in the largest ones. */
const SIZES = [
  { most: 9, radius: 19, font: 13 },
  { most: 16, radius: 13, font: 10 },
  { most: 40, radius: 7, font: 0 },
  { most: Infinity, radius: 2.5, font: 0 },
];

interface Point {
  readonly x: number;
  readonly y: number;
}

interface RingProps {
  readonly picture: ClusterPicture;
  /** The event's kind, which colours the node where it happened. */
  readonly kind: EventKind | undefined;
}

/** Draws the nodes on a ring. */
export function Ring({ picture, kind }: RingProps) {
  const { nodes, links, oneWayLinks, messages } = picture;
  const size = SIZES.find(({ most }) => nodes.length <= most) ?? SIZES[0];
  const { radius = 19, font = 13 } = size ?? {};
  const leadingTerm = Math.max(
    ...nodes.map(({ role, isDown }) =>
      role?.isLeading === true && !isDown ? (role.term ?? -Infinity) : -Infinity,
    ),
  );
  const places = nodes.map((_, at) => placeOf(at, nodes.length, radius));
  const heights = places.map(({ y }) => y);
  const top = Math.min(...heights) - radius - 8;
  const height = Math.max(...heights) + radius + 8 - top;
  const between = (from: number, to: number): [Point, Point] => {
    const [one = CENTRE, other = CENTRE] = [places[from], places[to]];
    return [towards(one, other, radius + 3), towards(other, one, radius + 5)];
  };
  return (
    <svg
      class="ring"
      viewBox={`0 ${top} ${WIDTH} ${height}`}
      role="img"
      aria-label={wordsOf(picture)}
    >
      {links.map(([one, other]) => (
        <Line key={`${one} ${other}`} class="link" ends={between(one, other)} />
      ))}
      {oneWayLinks.map(([from, to]) => (
        <OneWayLink key={`${from} ${to}`} ends={between(from, to)} />
      ))}
      {messages.map((message, index) => (
        <Message key={index} message={message} ends={between(message.from, message.to)} />
      ))}
      {nodes.map((node, at) => (
        <Node
          key={node.name}
          node={node}
          place={places[at] ?? CENTRE}
          radius={radius}
          font={font}
          kind={kind}
          leadingTerm={leadingTerm}
        />
      ))}
    </svg>
  );
}

const CENTRE: Point = { x: WIDTH / 2, y: HEIGHT / 2 };

/** The first node is at the top; the others follow clockwise. */
function placeOf(at: number, count: number, radius: number): Point {
  const angle = (at / count) * 2 * Math.PI;
  const across = WIDTH / 2 - radius - 74;
  const down = HEIGHT / 2 - radius;
  if (count === 1) return CENTRE;
  return { x: CENTRE.x + across * Math.sin(angle), y: CENTRE.y - down * Math.cos(angle) };
}

function towards(from: Point, to: Point, by: number): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  return {
    x: from.x + ((to.x - from.x) / length) * by,
    y: from.y + ((to.y - from.y) / length) * by,
  };
}

function Line(props: { readonly class: string; readonly ends: readonly [Point, Point] }) {
  const [from, to] = props.ends;
  return <line class={props.class} x1={from.x} y1={from.y} x2={to.x} y2={to.y} />;
}

function OneWayLink({ ends }: { readonly ends: readonly [Point, Point] }) {
  const [from, to] = ends;
  const middle = `${(from.x + to.x) / 2} ${(from.y + to.y) / 2}`;
  return (
    <g class="one-way">
      <title>Messages pass only in this direction.</title>
      <Line class="link" ends={ends} />
      <path d="M-3,-5 L3,0 L-3,5" transform={`translate(${middle}) rotate(${degreesOf(ends)})`} />
    </g>
  );
}

function degreesOf([from, to]: readonly [Point, Point]): number {
  return (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
}

interface MessageProps {
  readonly message: PictureMessage;
  readonly ends: readonly [Point, Point];
}

function Message({ message: { fate, progress }, ends }: MessageProps) {
  const [from, to] = ends;
  const part = fate === 'lost' ? 0.55 : progress;
  const x = from.x + (to.x - from.x) * part;
  const y = from.y + (to.y - from.y) * part;
  if (fate === 'flying') return <circle class="message flying" cx={x} cy={y} r="3.5" />;
  const tip = fate === 'lost' ? { x, y } : to;
  return (
    <g class={`message ${fate}`}>
      <Line class="way" ends={[from, tip]} />
      <path
        d={fate === 'lost' ? 'M-4,-4 L4,4 M4,-4 L-4,4' : 'M-8,-4.5 L1,0 L-8,4.5 Z'}
        transform={`translate(${tip.x} ${tip.y}) rotate(${degreesOf(ends)})`}
      />
    </g>
  );
}

interface NodeProps {
  readonly node: PictureNode;
  readonly place: Point;
  readonly radius: number;
  readonly font: number;
  readonly kind: EventKind | undefined;
  /** The latest term that has a leader. Leaders of earlier terms do not know this term yet. */
  readonly leadingTerm: number;
}

function Node({ node, place, radius, font, kind, leadingTerm }: NodeProps) {
  const { name, isDown, isLying, isCurrent, role } = node;
  const isOutdated = (role?.term ?? leadingTerm) < leadingTerm;
  const classes = [
    'node',
    isDown ? 'down' : '',
    isLying ? 'lying' : '',
    role?.isLeading === true ? (isOutdated ? 'outdated' : 'leading') : '',
    role?.word === 'candidate' || role?.word === 'pre-vote' ? role.word : '',
  ];
  const notes = isDown ? ['down'] : notesOf(node);
  const isRight = place.x > CENTRE.x + 1;
  const isMiddle = Math.abs(place.x - CENTRE.x) < 1;
  return (
    <g class={classes.join(' ')} transform={`translate(${place.x} ${place.y})`}>
      <title>{[name, ...notes].join(', ')}</title>
      {isCurrent && <circle class={`halo ${kind ?? ''}`} r={radius + 4.5} />}
      <circle class="body" r={radius} />
      {font > 0 && (
        <text class="name" style={{ fontSize: `${font}px` }} dy="0.35em">
          {name}
        </text>
      )}
      {font > 10 &&
        notes.map((note, line) => (
          <text
            key={line}
            class="note"
            x={isMiddle || isRight ? radius + 8 : -radius - 8}
            y={(line - (notes.length - 1) / 2) * 13}
            dy="0.35em"
            text-anchor={isMiddle || isRight ? 'start' : 'end'}
          >
            {note}
          </text>
        ))}
    </g>
  );
}

/** A node's faults, role and term. The role of followers is left out, so that others stand out. */
function notesOf({ role, isLying, isPaused }: PictureNode): string[] {
  const word = role?.word === 'follower' ? undefined : role?.word;
  const term = role?.term === undefined ? undefined : `${role.termWord} ${role.term}`;
  return [isLying && 'lies', isPaused && 'paused', word, term].filter(
    (part) => typeof part === 'string',
  );
}

function wordsOf({ nodes, cut }: ClusterPicture): string {
  const down = nodes.filter(({ isDown }) => isDown).map(({ name }) => name);
  const leading = nodes.filter(({ role, isDown }) => role?.isLeading === true && !isDown);
  return [
    `${nodes.length} nodes`,
    ...(leading.length > 0 ? [`${leading.map(({ name }) => name).join(', ')} leading`] : []),
    ...(down.length > 0 ? [`${down.join(', ')} down`] : []),
    ...nodes.filter(({ isLying }) => isLying).map(({ name }) => `${name} lies`),
    ...nodes.filter(({ isPaused }) => isPaused).map(({ name }) => `${name} paused`),
    ...(cut === undefined ? [] : [`cut: ${cut}`]),
  ].join('; ');
}
