import { AS_SEARCHED, sentence, type Trace, type TraceWindow } from '@netsplit/simulator/trace';
import { NONE } from '../model/columns.ts';
import { Geometry, roomForNames } from '../model/geometry.ts';
import { placeLabels, withChosen } from '../model/label-places.ts';
import { RunModel } from '../model/run-model.ts';
import { seedWords } from '../model/run-name.ts';
import { pointOf, sceneOf, type Scene } from '../model/scene.ts';
import { axisLayer, faultLayer, labelLayer, laneLayer, messageLayer } from './layers.ts';
import { captionLines, captions, LINE, wrapped } from './captions.ts';
import { legend } from './legend.ts';
import { element, escape } from './markup.ts';
import { mark } from './marks.ts';
import { STYLE } from './style.ts';
import { withFewNodes } from './few-nodes.ts';
import { windowOf } from './window.ts';

/** The part of a run to draw, by default the whole run, and how to draw it. */
export interface SvgOptions extends TraceWindow {
  /** In pixels; default 960. The picture is wider if its events need more room. */
  readonly width?: number;
  /** The number of an event to highlight, with the message that it received. */
  readonly highlight?: number;
}

const WIDTH = 960;
const TITLE = 34;
const LANE = 84;
const LEGEND = 34;
const VIOLATION = 24;
/** Least pixels per unit of the axis. Events that are closer would overlap. */
const CLOSEST = 16;

/**
 * Draws a run as a space-time diagram, as a self-contained SVG. The picture is light or dark, as the reader's
 * system is.
 *
 * Lanes are nodes, time runs to the right, and arrows are messages. Pointing at an event shows its sentence.
 * If the run has more than 40 nodes, the picture only has those with the most events in the window, and says
 * how many nodes are missing.
 *
 * @throws {EmptyWindow} if nothing happened in the window
 *
 * @example
 * writeFileSync('run.svg', renderSvg(trace, { toMs: 120, highlight: 41 }));
 */
export function renderSvg(trace: Trace, options: SvgOptions = {}): string {
  const { width, highlight: chosen, ...window } = options;
  const drawn = withFewNodes(trace, window);
  const hiddenNodes = trace.header.nodes.length - drawn.header.nodes.length;
  const model = new RunModel(drawn);
  const layout = model.layout('even');
  const namesRoom = roomForNames(model.lanes.map(({ node }) => node));
  const highlight = chosen === undefined ? NONE : drawn.positionOf(chosen);
  const focus = highlight === NONE ? (model.violations[0] ?? NONE) : highlight;
  const { first, last, leftOut } = windowOf(model, window, focus);
  const from = Math.max(0, (layout.axis.at[first] ?? 0) - 0.8);
  const units = Math.max(1, (layout.axis.at[last] ?? 0) + 1.6 - from);
  const plotWidth = Math.max((width ?? WIDTH) - namesRoom - 12, Math.ceil(units * CLOSEST));
  const scale = Math.min(72, plotWidth / units);
  const faultRows = Math.max(0, ...model.faults.map(({ row }) => row + 1));
  const frame = { width: plotWidth, isVertical: false, laneCount: model.lanes.length, faultRows };
  const lanesFrom = new Geometry({ ...frame, height: 0 }, { from, scale, across: 0 }).lanesFrom;
  const height = lanesFrom + LANE * model.lanes.length + 20;
  const geometry = new Geometry({ ...frame, height }, { from, scale, across: 0 });
  const inView = sceneOf(model, layout, geometry, 0);
  const scene = { ...inView, first, end: last + 1 };
  const violations = violationLines(trace, namesRoom + plotWidth + 12);
  const captionTexts = captionLines(trace, {
    first: model.eventAt(first)?.n ?? 0,
    last: model.eventAt(last)?.n ?? 0,
    width: namesRoom + plotWidth + 12,
  });
  const captionsFrom = TITLE + height + LEGEND + VIOLATION * violations.length;
  const total = {
    width: namesRoom + plotWidth + 12,
    height: captionsFrom + (captionTexts.length === 0 ? 0 : LINE * captionTexts.length + 12),
  };
  return element(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      class: 'netsplit',
      role: 'img',
      viewBox: `0 0 ${Math.ceil(total.width)} ${Math.ceil(total.height)}`,
      width: Math.ceil(total.width),
      height: Math.ceil(total.height),
    },
    [
      element('title', {}, escape(titleOf(trace))),
      element('style', {}, STYLE),
      element('rect', { class: 'ground', width: '100%', height: '100%', rx: 8 }),
      heading(trace, leftOut, hiddenNodes),
      at(namesRoom - 12, TITLE, names(scene)),
      plot(scene, trace, highlight, namesRoom, height),
      at(16, TITLE + height + 16, legend()),
      ...violations.map((line, index) =>
        element(
          'text',
          { class: 'violated', x: 16, y: TITLE + height + LEGEND + VIOLATION * index + 12 },
          line,
        ),
      ),
      captions(captionTexts, captionsFrom),
    ].join('\n'),
  );
}

/** The average width of a bold letter of a violation, in pixels. */
const BOLD_LETTER = 7.6;

/** The broken rules with their sentences, as markup, wrapped to the picture's width. */
function violationLines({ violations }: Trace, width: number): readonly string[] {
  const most = Math.max(30, Math.floor((width - 32) / BOLD_LETTER));
  const bold = (text: string): string => element('tspan', {}, escape(text));
  return violations.flatMap(({ rule, message }) => {
    if (message.includes(rule)) return wrapped(message, most).map(bold);
    if (rule.length + message.length < most) return [`${bold(rule)} ${escape(message)}`];
    return [...wrapped(rule, most).map(bold), ...wrapped(message, most).map(escape)];
  });
}

function plot(scene: Scene, trace: Trace, highlight: number, left: number, height: number): string {
  const { endingAt } = scene.model.flights;
  const strong = highlight === NONE ? NONE : (endingAt[highlight] ?? NONE);
  const { width } = scene.geometry.frame;
  const layers = [
    axisLayer(scene, height - 10),
    faultLayer(scene, height - 10),
    laneLayer(scene),
    messageLayer(scene, (flight) => flight === strong),
    marks(scene, trace),
    labelLayer(
      withChosen(
        placeLabels(scene, widthOf),
        scene,
        widthOf,
        highlight === NONE ? (scene.model.violations[0] ?? NONE) : highlight,
      ),
    ),
    highlight === NONE ? '' : ring(scene, highlight),
  ];
  // Clip marks that begin before the window or end after it.
  return element(
    'svg',
    { x: left, y: TITLE, width, height, viewBox: `0 0 ${width} ${height}` },
    layers.join('\n'),
  );
}

/**
 * The marks of events, with sentences that a browser shows when the user points at them. The sentences are
 * made from the whole run, because the run without some of its nodes has no states.
 */
function marks(scene: Scene, trace: Trace): string {
  const drawn: string[] = [];
  for (let event = scene.first; event < scene.end; event++) {
    const recorded = scene.model.trace.events[event];
    const shape = mark(scene, event);
    if (recorded === undefined || shape === '') continue;
    const words = `#${recorded.n} ${sentence(recorded, trace)}`;
    drawn.push(element('g', {}, element('title', {}, escape(words)) + shape));
  }
  return drawn.join('');
}

function ring(scene: Scene, event: number): string {
  const [cx, cy] = pointOf(scene, event);
  return element('circle', { class: 'ring', cx, cy, r: 14 });
}

function names({ model, geometry }: Scene): string {
  return model.lanes
    .map(({ node, role }, lane) => {
      const y = geometry.across(lane);
      const end = { x: 0, 'text-anchor': 'end' };
      const isRoled = role !== undefined && role !== '';
      return (
        element('text', { ...end, class: 'name', y: isRoled ? y : y + 5 }, escape(node)) +
        (isRoled ? element('text', { ...end, y: y + 14 }, escape(role)) : '')
      );
    })
    .join('');
}

function heading(trace: Trace, leftOut: number, hiddenNodes: number): string {
  const { lab, subject } = trace.header;
  const aside = [
    subject,
    seedWords(trace.header),
    leftOut > 0 ? `${leftOut} events are not shown` : undefined,
    hiddenNodes > 0 ? `${hiddenNodes} nodes are not shown` : undefined,
  ];
  const details = aside.filter((part) => part !== undefined).join('  ·  ');
  const content = `${escape(lab ?? 'a run')} ${element('tspan', { dx: 8 }, escape(details))}`;
  return element('text', { class: 'title', x: 16, y: 23 }, content);
}

function titleOf({ header, violations }: Trace): string {
  const seed = header.seed === AS_SEARCHED ? `(${seedWords(header)})` : `with ${seedWords(header)}`;
  const run = `A run of ${header.lab ?? 'a cluster'} ${seed}`;
  const [violation] = violations;
  if (violation === undefined) return run;
  return `${run}, which ${violation.isTitle === true ? 'fails' : 'violates'}: ${violation.rule}`;
}

function at(x: number, y: number, content: string): string {
  return element('g', { transform: `translate(${x} ${y})` }, content);
}

/**
 * Estimates the width of a text, which cannot be measured without a screen. Common fonts need a little less.
 */
function widthOf(text: string): number {
  return text.length * 6.1;
}
