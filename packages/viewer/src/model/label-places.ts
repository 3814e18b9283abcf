import { nameOf } from '@netsplit/simulator/trace';
import { NONE } from './columns.ts';
import { eventLabels, type EventLabel } from './event-labels.ts';
import { forFlightsInView, lineOf, pointOf, type Scene, withinBox } from './scene.ts';
import { shorten } from './shorten.ts';

export const LABEL_HEIGHT = 17;

export interface PlacedLabel {
  readonly label: EventLabel;
  readonly left: number;
  readonly top: number;
  readonly width: number;
}

/** A message's name, centred on a point of its arrow. */
export interface PlacedName {
  readonly text: string;
  readonly x: number;
  readonly y: number;
}

/** The places of labels: those of events by position, and those of messages by flight. */
export interface LabelPlaces {
  readonly events: ReadonlyMap<number, readonly PlacedLabel[]>;
  readonly flights: ReadonlyMap<number, PlacedName>;
}

export const NO_LABELS: LabelPlaces = { events: new Map(), flights: new Map() };

/** Returns the width of a text in pixels. */
export type Measure = (text: string) => number;

/** Half the size of an event's mark, with some space. */
const MARK = 7;
/** Labels may begin this many pixels before the space of the first lane. */
const PAST_LANES = 6;
/** Lanes closer than this leave no room for words between them. */
const CLOSEST_LANES = 40;
/** The most characters in a label. */
const LONGEST = 30;
/** A label of the chosen event takes the first of these lengths that fits. */
const CHOSEN_LENGTHS = [120, 100, 80, 60, 45, LONGEST];
const NAME_HEIGHT = 14;

/** Places the labels of events and arrows. A label that would cover another is left out. */
export function placeLabels(scene: Scene, measure: Measure): LabelPlaces {
  const room = new Room();
  const events = new Map<number, readonly PlacedLabel[]>();
  for (let at = scene.first; at < scene.end; at++) {
    const [x, y] = pointOf(scene, at);
    room.take(x - MARK, y - MARK, 2 * MARK, 2 * MARK);
  }
  if (scene.geometry.laneRoom >= CLOSEST_LANES) {
    for (let at = scene.first; at < scene.end; at++) {
      const event = scene.model.eventAt(at);
      if (event === undefined) continue;
      const placed = eventLabels(event, scene.model.trace).flatMap((label) =>
        place(scene, room, measure, at, cut(label, LONGEST)),
      );
      if (placed.length > 0) events.set(at, placed);
    }
  }
  return { events, flights: placeNames(scene, room, measure) };
}

/**
 * Gives the chosen event its labels at full length, and its message a name. Other labels stay where they are, or are left out
 * where they are in the way: a reader would take them for those of the chosen event.
 */
export function withChosen(
  places: LabelPlaces,
  scene: Scene,
  measure: Measure,
  at: number,
): LabelPlaces {
  const { model, geometry } = scene;
  const event = model.eventAt(at);
  if (event === undefined || at < scene.first || at >= scene.end) return places;
  if (geometry.laneRoom < CLOSEST_LANES) return places;
  const room = new Room();
  const own = eventLabels(event, model.trace).flatMap((label) => {
    for (const length of CHOSEN_LENGTHS) {
      const shown = cut(label, length);
      if (widthOf(shown, measure) > geometry.frame.width) continue;
      const placed = place(scene, room, measure, at, shown);
      if (placed.length > 0) return placed;
    }
    return [];
  });
  const takesRoom = ({ text, x, y }: PlacedName): boolean => {
    const width = measure(text);
    const isInView = x >= width / 2 && x + width / 2 <= geometry.frame.width && y >= 0;
    return isInView && room.take(x - width / 2, y - NAME_HEIGHT / 2, width, NAME_HEIGHT);
  };
  const arrival = model.flights.endingAt[at] ?? NONE;
  const name = [places.flights.get(arrival) ?? [], namesInView(scene, arrival)]
    .flat()
    .find(takesRoom);
  const flights = new Map(
    [...places.flights].filter(([flight, other]) => flight !== arrival && takesRoom(other)),
  );
  if (name !== undefined) flights.set(arrival, name);
  const events = new Map([[at, own]]);
  for (const [other, labels] of places.events) {
    if (other === at) continue;
    events.set(
      other,
      labels.filter(({ left, top, width }) => room.take(left, top, width, LABEL_HEIGHT)),
    );
  }
  return { events, flights };
}

/** Places for a message's name on the visible part of its arrow. A short arrow has none. */
function namesInView(scene: Scene, flight: number): PlacedName[] {
  const { sent, effect } = scene.model.flights;
  const send = scene.model.eventAt(sent[flight] ?? NONE)?.effects[effect[flight] ?? 0];
  const { width, height } = scene.geometry.frame;
  const line = withinBox(lineOf(scene, flight), width, height);
  if (send?.do !== 'send' || line === undefined) return [];
  const { x1, y1, x2, y2 } = line;
  if (Math.hypot(x2 - x1, y2 - y1) < 2 * CLOSEST_LANES) return [];
  const text = nameOf(send.message);
  return [0.5, 0.25].map((share) => ({
    text,
    x: x1 + (x2 - x1) * share,
    y: y1 + (y2 - y1) * share,
  }));
}

function cut(label: EventLabel, length: number): EventLabel {
  return { ...label, text: shorten(label.text, length) };
}

function widthOf({ text, isPill }: EventLabel, measure: Measure): number {
  return measure(text) + (isPill ? 14 : 4);
}

/** Returns the label at the first place where it covers nothing, or an empty list. */
function place(
  scene: Scene,
  room: Room,
  measure: Measure,
  at: number,
  label: EventLabel,
): PlacedLabel[] {
  const { frame, lanesFrom, lanesTo } = scene.geometry;
  const [x, y] = pointOf(scene, at);
  // An event outside the view has no label. The label of a visible event is moved until all of it is in view.
  if (x < 0 || x > frame.width) return [];
  const width = widthOf(label, measure);
  const above = [y - 12 - LABEL_HEIGHT, y - 30 - LABEL_HEIGHT] as const;
  const below = [y + 12, y + 30] as const;
  const [near, far] = label.side === 'above' ? above : below;
  const beside = y - LABEL_HEIGHT / 2;
  const within = (left: number): number => Math.max(2, Math.min(frame.width - width - 2, left));
  const places: readonly (readonly [number, number])[] = frame.isVertical
    ? [
        [x + 11, beside],
        [x - width - 11, beside],
        [Math.max(lanesFrom, Math.min(x + 11, lanesTo - width - 2)), y + 11],
      ]
    : [
        [within(x - width / 2), near],
        [within(x - 6), near],
        [within(x - width / 2), far],
        [within(x - 6), far],
      ];
  const found = places.find(([left, top]) => {
    const isOutside = frame.isVertical
      ? left < lanesFrom - PAST_LANES || left + width > lanesTo
      : top + LABEL_HEIGHT > lanesTo;
    return !isOutside && room.take(left, top, width, LABEL_HEIGHT);
  });
  return found === undefined ? [] : [{ label, left: found[0], top: found[1], width }];
}

function placeNames(scene: Scene, room: Room, measure: Measure): ReadonlyMap<number, PlacedName> {
  const { sent, effect, from, to } = scene.model.flights;
  const names = new Map<number, PlacedName>();
  const named = new Set<string>();
  const { frame, lanesFrom, lanesTo } = scene.geometry;
  const edges = frame.isVertical ? [lanesFrom - PAST_LANES, lanesTo] : [0, frame.width];
  const isCut = (x: number, width: number): boolean =>
    edges.some((edge) => Math.abs(x - edge) < width / 2);
  forFlightsInView(scene, (flight) => {
    const at = sent[flight] ?? 0;
    const send = scene.model.eventAt(at)?.effects[effect[flight] ?? 0];
    if (send?.do !== 'send') return;
    const text = nameOf(send.message);
    // A broadcast has its name at one arrow only.
    const key = `${at} ${text}`;
    const { x1, y1, x2, y2 } = lineOf(scene, flight);
    const width = measure(text) + 6;
    if (named.has(key) || Math.hypot(x2 - x1, y2 - y1) < width * 0.6 + 18) return;
    for (const share of sharesBetween(from[flight] ?? 0, to[flight] ?? 0)) {
      const x = x1 + (x2 - x1) * share;
      const y = y1 + (y2 - y1) * share;
      // Skip a place where the edge of the diagram would cut the name.
      if (isCut(x, width)) continue;
      if (!room.take(x - width / 2, y - NAME_HEIGHT / 2, width, NAME_HEIGHT)) continue;
      named.add(key);
      names.set(flight, { text, x, y });
      return;
    }
  });
  return names;
}

/** The places along an arrow where its name may be: between two lanes, the middle first. */
function sharesBetween(from: number, to: number): readonly number[] {
  const distance = Math.max(1, Math.abs(to - from));
  if (distance === 1) return [0.5, 0.36, 0.64];
  const middles = Array.from({ length: distance }, (_, gap) => (gap + 0.5) / distance);
  return middles.toSorted((a, b) => Math.abs(a - 0.5) - Math.abs(b - 0.5));
}

/** The places that are taken. */
class Room {
  readonly #taken: (readonly [left: number, top: number, right: number, bottom: number])[] = [];

  /** Takes a box if it is free. */
  take(left: number, top: number, width: number, height: number): boolean {
    const right = left + width;
    const bottom = top + height;
    const isFree = this.#taken.every(
      ([l, t, r, b]) => right <= l || left >= r || bottom <= t || top >= b,
    );
    if (isFree) this.#taken.push([left, top, right, bottom]);
    return isFree;
  }
}
