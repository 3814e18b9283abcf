import { headline } from '@netsplit/simulator/trace';
import { effect } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { NONE } from '../model/columns.ts';
import { faultSentencesAt } from '../model/fault-words.ts';
import { operationAt } from '../model/operation-places.ts';
import { nearestEvent } from '../model/nearest.ts';
import { dark, light } from '../model/palette.ts';
import { attachGestures } from './gestures.ts';
import { LaneNames } from './lane-names.tsx';
import { Legend } from './legend.tsx';
import { NOTHING_PAINTED, paintCursor, paintRun, surfaceFor } from './paint/paint.ts';
import { fitCanvas, type Surface } from './paint/surface.ts';
import type { Pane } from './pane.ts';
import type { Session } from './session.ts';
import { isDark } from './theme.ts';

/** Below this width time runs downward. */
const NARROW = 700;

/** The space-time diagram. */
export function Diagram({ session }: { readonly session: Session }) {
  return (
    <section class="diagram" aria-label="Space-time diagram">
      <LaneNames pane={session.diagram} />
      <Plot pane={session.diagram} />
      <Legend />
    </section>
  );
}

/** The diagram of the compared run, below the shown run, if a reader has opened it and there is room. */
export function OtherDiagram({ session }: { readonly session: Session }) {
  const { other, isOtherDrawn } = session.runs;
  if (!isOtherDrawn.value || other.value === undefined) return null;
  const { id, label } = other.value;
  return (
    <section class="diagram other" aria-label={`Space-time diagram of run ${id}`}>
      <p class="whose">
        <b class="id">{id}</b> {label}
      </p>
      <LaneNames pane={session.other} />
      <Plot pane={session.other} />
    </section>
  );
}

/** A canvas for the run, and a second canvas above it for the cursor. */
function Plot({ pane }: { readonly pane: Pane }) {
  const plot = useRef<HTMLDivElement>(null);
  const run = useRef<HTMLCanvasElement>(null);
  const cursor = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    if (plot.current === null || run.current === null || cursor.current === null) return undefined;
    return show(pane, plot.current, run.current, cursor.current);
  }, [pane]);
  return (
    <div class="plot" ref={plot} aria-hidden="true" data-parting={partingOf(pane)}>
      <canvas ref={run} />
      <canvas ref={cursor} class="cursor" />
      <Tooltip pane={pane} />
    </div>
  );
}

/** The point where the two runs begin to differ, in pixels. Browser tests read it as an attribute, as they cannot read a canvas. */
function partingOf(pane: Pane): number | undefined {
  const at = pane.parting.value;
  const place = pane.layout.value?.axis.at[at];
  return place === undefined ? undefined : Math.round(pane.geometry.value.along(place));
}

/** Repaints the canvases when the pane changes, until the returned function is called. */
function show(
  pane: Pane,
  plot: HTMLDivElement,
  runCanvas: HTMLCanvasElement,
  cursorCanvas: HTMLCanvasElement,
): () => void {
  const observer = new ResizeObserver(() => {
    const { width, height } = plot.getBoundingClientRect();
    if (width > 0) pane.resize(width, height, window.innerWidth < NARROW);
  });
  observer.observe(plot);
  let isRunStale = true;
  let painted = NOTHING_PAINTED;
  let frame: number | undefined;
  const paint = (): void => {
    frame = undefined;
    if (isRunStale) {
      const surface = surfaceOn(pane, runCanvas);
      if (surface !== undefined) painted = paintRun(surface, pane.parting.peek());
    }
    isRunStale = false;
    const surface = surfaceOn(pane, cursorCanvas);
    if (surface !== undefined) {
      paintCursor(surface, painted, {
        cursor: pane.cursor.peek(),
        hovered: pane.hovered.peek(),
        cone: pane.cone.peek(),
        why: pane.why.peek(),
      });
    }
  };
  const schedule = (): void => {
    frame ??= requestAnimationFrame(paint);
  };
  const stopRun = effect(() => {
    void [pane.geometry.value, pane.layout.value, pane.revision.value, pane.parting.value];
    isRunStale = true;
    schedule();
  });
  const stopCursor = effect(() => {
    void [pane.cursor.value, pane.hovered.value, pane.cone.value, pane.why.value];
    schedule();
  });
  const scheme = window.matchMedia('(prefers-color-scheme: dark)');
  const recolour = (): void => pane.repaint();
  scheme.addEventListener('change', recolour);
  const isVertical = (): boolean => pane.geometry.peek().frame.isVertical;
  const detach = attachGestures(plot, {
    pan: (x, y) => (isVertical() ? pane.pan(y, x) : pane.pan(x, y)),
    // A wheel moves through time, whichever way time runs.
    scroll: (by, isAcross) => pane.pan(isAcross ? 0 : by, isAcross ? by : 0),
    zoom: (factor, x, y) => pane.zoom(factor, isVertical() ? y : x),
    hover: (x, y) => {
      pane.hovered.value = x === undefined || y === undefined ? NONE : eventNear(pane, x, y, 14);
      plot.title = x === undefined || y === undefined ? '' : faultsUnder(pane, x, y);
    },
    // A click between two lanes takes the nearest event of either.
    choose: (x, y) => pane.seek(eventNear(pane, x, y, Math.max(40, reachOfClick(pane)))),
  });
  return () => {
    observer.disconnect();
    scheme.removeEventListener('change', recolour);
    stopRun();
    stopCursor();
    detach();
    if (frame !== undefined) cancelAnimationFrame(frame);
  };
}

function reachOfClick(pane: Pane): number {
  return pane.geometry.peek().laneRoom * 0.75;
}

function surfaceOn(pane: Pane, canvas: HTMLCanvasElement): Surface | undefined {
  const model = pane.model.peek();
  const layout = pane.layout.peek();
  const geometry = pane.geometry.peek();
  const { width, height } = geometry.frame;
  if (model === undefined || layout === undefined || width === 0) return undefined;
  const context = fitCanvas(canvas, width, height);
  return surfaceFor(context, model, layout, geometry, isDark() ? dark : light);
}

/** The faults at a point of their bars, in full: a short bar cuts its label. */
function faultsUnder(pane: Pane, x: number, y: number): string {
  const geometry = pane.geometry.peek();
  const { frame, faultsFrom, faultRow } = geometry;
  const row = ((frame.isVertical ? x : y) - faultsFrom) / faultRow;
  if (row < 0 || row >= frame.faultRows) return '';
  const at = pane.layout.peek()?.axis.lastAt(geometry.placeAt(x, y)) ?? NONE;
  return faultSentencesAt(pane.model.peek()?.faults ?? [], at).join('\n');
}

function eventNear(pane: Pane, x: number, y: number, within: number): number {
  const model = pane.model.peek();
  const layout = pane.layout.peek();
  if (model === undefined || layout === undefined) return NONE;
  const geometry = pane.geometry.peek();
  const operation = operationAt(model, layout, geometry, x, y);
  // The first click on an operation goes to its answer, the second to its request.
  if (operation !== undefined) {
    const { from, to = from } = operation;
    return pane.cursor.peek() === to ? from : to;
  }
  return nearestEvent(model, layout, geometry, x, y, within);
}

/** The event under the pointer in a few words. */
function Tooltip({ pane }: { readonly pane: Pane }) {
  const { value: at } = pane.hovered;
  const model = pane.model.value;
  const event = model?.eventAt(at);
  const layout = pane.layout.value;
  if (model === undefined || event === undefined || layout === undefined) return null;
  const geometry = pane.geometry.value;
  const along = geometry.along(layout.axis.at[at] ?? 0);
  const lane = model.columns.lane[at] ?? NONE;
  const across = lane === NONE ? geometry.lanesFrom : geometry.across(lane);
  const x = geometry.x(along, across);
  const isRight = x > geometry.frame.width / 2;
  const style = {
    top: `${geometry.y(along, across) + 16}px`,
    ...(isRight ? { right: `${geometry.frame.width - x - 12}px` } : { left: `${x - 12}px` }),
  };
  return (
    <div class="tooltip" style={style}>
      <b>#{event.n}</b> {headline(event, model.trace)}
    </div>
  );
}
