import { operationStretch } from '../../model/operation-places.ts';
import { operationAfter, type Operation } from '../../model/operations.ts';
import { starOf } from '../../model/scene.ts';
import { fitted } from './fitted.ts';
import { faded, FONT, type Surface } from './surface.ts';

/** Least height of a bar with a label, in pixels. */
const ROOM_FOR_WORDS = 13;

/** In less room than this, only the beginning of a word could be read. */
const LEAST_WORDS = 40;

/** Paints a line between the lanes and the clients' operations. */
export function paintOperationsEdge({ context, geometry, palette }: Surface): void {
  if (geometry.operationRoom === 0) return;
  const top = geometry.operationsFrom - 5;
  context.strokeStyle = palette.line;
  context.lineWidth = 1;
  context.beginPath();
  context.moveTo(geometry.x(0, top), geometry.y(0, top));
  context.lineTo(geometry.x(geometry.alongLength, top), geometry.y(geometry.alongLength, top));
  context.stroke();
}

/**
 * Paints clients' operations below the lanes, in their state after event `at`: a bar from the request to the answer, or to the
 * event if there is no answer yet. Operations that begin or end at the event are highlighted.
 */
export function paintOperations(
  surface: Surface,
  operations: readonly Operation[],
  at: number,
): void {
  /** Row → where its next bar begins. The words of the bar before may extend to that point. */
  const ends = new Map<number, number>();
  for (const operation of operations.toReversed()) {
    const shown = operationAfter(operation, at);
    if (shown === undefined) continue;
    const isStrong = shown.from === at || shown.to === at;
    const end = ends.get(shown.row) ?? surface.geometry.alongLength;
    ends.set(shown.row, paintOperation(surface, shown, isStrong, end));
  }
}

/** Returns where the bar begins. */
function paintOperation(
  surface: Surface,
  operation: Operation,
  isStrong: boolean,
  end: number,
): number {
  const { context, geometry, layout, palette } = surface;
  const [from, to] = operationStretch(geometry, layout, operation);
  const isCulprit = operation.verdict === 'culprit';
  const isOpen = operation.to === undefined;
  const colour = isCulprit
    ? palette.violation
    : operation.verdict === 'lost'
      ? palette.fault
      : palette.client;
  const gap = geometry.operationRow > 8 ? 1.5 : 0.5;
  const top = geometry.operationsFrom + operation.row * geometry.operationRow + gap;
  const high = Math.max(2, geometry.operationRow - 2 * gap);
  const box = [
    geometry.x(from, top),
    geometry.y(from, top),
    geometry.x(to - from, high),
    geometry.y(to - from, high),
  ] as const;
  context.beginPath();
  context.roundRect(...box, Math.min(4, high / 2));
  context.fillStyle = faded(colour, isStrong ? 0.34 : isCulprit ? 0.24 : 0.13);
  context.fill();
  context.strokeStyle = faded(colour, isStrong || isCulprit ? 1 : 0.65);
  context.lineWidth = isStrong ? 2 : isCulprit ? 1.75 : 1;
  context.setLineDash(isOpen ? [4, 3] : []);
  context.stroke();
  context.setLineDash([]);
  if (to >= 0 && !geometry.frame.isVertical && high >= ROOM_FOR_WORDS - 3) {
    paintWords(surface, operation, { left: from, right: end, middle: top + high / 2 });
  }
  return from;
}

interface Room {
  readonly left: number;
  readonly right: number;
  readonly middle: number;
}

function paintWords(
  { context, palette }: Surface,
  { asked, answered, verdict }: Operation,
  { left, right, middle }: Room,
): void {
  const isCulprit = verdict === 'culprit';
  const start = Math.max(0, left) + (isCulprit ? 19 : 6);
  const room = right - start - 5;
  if (isCulprit && room > 0) {
    context.beginPath();
    starOf(start - 9, middle, 5.5).forEach(([x, y]) => context.lineTo(x, y));
    context.closePath();
    context.fillStyle = palette.violation;
    context.fill();
  }
  if (room < LEAST_WORDS) return;
  context.save();
  context.font = `${isCulprit ? 650 : 500} 11px ${FONT}`;
  context.textAlign = 'left';
  context.textBaseline = 'middle';
  // The request is cut first, because tests judge the answer.
  const answer = answered === undefined ? '' : ` → ${answered}`;
  const rest = room - context.measureText(answer).width;
  const request = rest < LEAST_WORDS ? asked : fitted(asked, rest, context);
  const words = fitted(request + answer, room, context);
  // The cursor's line crosses words that are longer than their bar. An outline keeps them readable.
  context.lineWidth = 3;
  context.lineJoin = 'round';
  context.strokeStyle = faded(palette.panel, 0.8);
  context.strokeText(words, start, middle + 0.5);
  context.fillStyle = palette.ink;
  context.fillText(words, start, middle + 0.5);
  context.restore();
}
