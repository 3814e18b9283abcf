import type { EventLabel } from '../../model/event-labels.ts';
import {
  LABEL_HEIGHT,
  NO_LABELS,
  placeLabels,
  type LabelPlaces,
  type PlacedLabel,
  type PlacedName,
  withChosen,
} from '../../model/label-places.ts';
import type { Palette } from '../../model/palette.ts';
import { faded, FONT, type Surface } from './surface.ts';

const LABEL_FONT = `500 11px ${FONT}`;

/** Finds places for the labels of events and arrows. */
export function measureLabels(surface: Surface): LabelPlaces {
  const { context } = surface;
  context.font = LABEL_FONT;
  return placeLabels(surface, (text) => context.measureText(text).width);
}

/**
 * Paints the labels of events and arrows, those of the event at `now` last and strongest. The labels belong to the layer that
 * is repainted with each step. Otherwise the highlights of that layer would cover them.
 *
 * @param strengthOf the opacity of an event's labels, from 0 to 1
 */
export function paintLabels(
  surface: Surface,
  places: LabelPlaces,
  now: number,
  strengthOf: (at: number) => number,
): void {
  if (places === NO_LABELS) return;
  const { context, geometry, layout, model, palette } = surface;
  const { sent, ended } = model.flights;
  const isNow = (flight: number): boolean => sent[flight] === now || ended[flight] === now;
  const { isVertical } = geometry.frame;
  const line = geometry.along(layout.axis.at[now] ?? 0);
  /** Whether a future event's label reaches into the past. It is left out, because readers would take it for a past event's. */
  const reachesBack = ({ left, top }: PlacedLabel, at: number): boolean =>
    at > now && (isVertical ? top : left) < line;
  context.font = LABEL_FONT;
  context.textBaseline = 'middle';
  const { events, flights } = withChosen(
    places,
    surface,
    (text) => context.measureText(text).width,
    now,
  );
  for (const [flight, name] of flights) {
    if (isNow(flight)) continue;
    context.globalAlpha = strengthOf(sent[flight] ?? 0);
    paintName(surface, name, palette.muted);
  }
  for (const [at, labels] of events) {
    if (at === now) continue;
    context.globalAlpha = strengthOf(at);
    for (const label of labels) if (!reachesBack(label, at)) paintLabel(surface, label);
  }
  context.globalAlpha = 1;
  for (const [flight, name] of flights) if (isNow(flight)) paintName(surface, name, palette.ink);
  events.get(now)?.forEach((label) => paintLabel(surface, label));
}

function paintLabel(surface: Surface, placed: PlacedLabel): void {
  const { context, palette } = surface;
  const { label, left, top, width } = placed;
  const text = { text: label.text, x: left + width / 2, y: top + LABEL_HEIGHT / 2 + 0.5 };
  if (!label.isPill) {
    paintName(surface, text, palette.muted);
    return;
  }
  context.beginPath();
  context.roundRect(left + 0.5, top + 0.5, width - 1, LABEL_HEIGHT - 1, 8);
  context.fillStyle = palette.panel;
  context.fill();
  context.strokeStyle = labelColour(palette, label);
  context.lineWidth = 1.2;
  context.stroke();
  context.fillStyle = palette.ink;
  context.textAlign = 'center';
  context.fillText(text.text, text.x, text.y);
}

function paintName(
  { context, palette }: Surface,
  { text, x, y }: PlacedName,
  colour: string,
): void {
  context.textAlign = 'center';
  context.lineWidth = 4;
  context.lineJoin = 'round';
  context.strokeStyle = faded(palette.panel, 0.92);
  context.strokeText(text, x, y);
  context.fillStyle = colour;
  context.fillText(text, x, y);
}

function labelColour(palette: Palette, label: EventLabel): string {
  if (label.kind === 'violation') return palette.violation;
  return label.kind === 'client' ? palette.client : palette.ink;
}
