import { type HostedNode, Simulation, TraceText, TraceWriter } from '@netsplit/simulator';
import type { Model } from '../model/model.ts';
import type { PropertyResult, Run } from '../search/result.ts';
import { canonicalText, plainJson, withSortedFields } from './plain-json.ts';

/** A run of a model that violates one of its properties. */
export interface BrokenRun<State, Action> {
  readonly property: Pick<PropertyResult<State, Action>, 'kind' | 'name' | 'why'>;
  readonly run: Run<State, Action>;
}

/** The origin of a model's trace, with everything needed to repeat the run. */
export interface ModelOrigin {
  readonly kind: 'model';
  /** The file that exports the model. */
  readonly file: string;
  /** The initial state, and each action, in the format of `canonicalText`. */
  readonly initial: string;
  readonly actions: readonly string[];
  readonly property: BrokenRun<unknown, unknown>['property'];
  readonly loopsTo?: number;
}

/**
 * Converts a model's run to a trace for the viewer. The trace has one node called `model`, whose fields
 * are the state. Each action is a request to it, one per millisecond. The last step violates the
 * property.
 */
export function traceOfRun<State, Action>(
  model: Pick<Model<State, Action>, 'name'>,
  { property, run }: BrokenRun<State, Action>,
  file: string,
): string {
  const played = run.closingStep === undefined ? run.steps : [...run.steps, run.closingStep];
  const [first, ...steps] = played;
  const origin: ModelOrigin = {
    kind: 'model',
    file,
    initial: canonicalText(first?.state),
    actions: steps.map(({ action }) => canonicalText(action)),
    property,
    ...(run.loopsTo === undefined ? {} : { loopsTo: run.loopsTo }),
  };
  const text = new TraceText();
  const record = new TraceWriter(text, { origin });
  const node = 'model';
  const simulation = new Simulation({
    seed: 1,
    nodes: [{ id: node, role: model.name, create: () => stepping({ steps: played }) }],
    record,
  });
  for (const [at, { action, label }] of steps.entries()) {
    simulation.request(node, label ?? plainJson(action), { atMs: at + 1 });
  }
  simulation.run();
  record.violation({
    n: simulation.eventCount,
    rule: `${property.kind}: ${property.name}`,
    message: messageOf({ property, run }),
  });
  simulation.close(`${property.kind} "${property.name}" is violated`);
  return text.toString();
}

/** A node that moves to the run's next state at each request. */
function stepping({ steps }: Run<unknown, unknown>): HostedNode {
  let at = 0;
  return {
    get fields() {
      return fieldsOf(steps[at]?.state);
    },
    start() {},
    message() {},
    timer() {},
    request() {
      at += 1;
    },
    copy: () => stepping({ steps: steps.slice(at) }),
  };
}

function fieldsOf(state: unknown): Readonly<Record<string, unknown>> {
  const sorted = withSortedFields(state);
  const isList = Array.isArray(sorted);
  // `withSortedFields` returns a Map or a Set itself.
  if (typeof sorted !== 'object' || sorted === null || sorted === state || isList) return { state };
  return sorted as Readonly<Record<string, unknown>>;
}

function messageOf({ property: { kind, name, why }, run }: BrokenRun<unknown, unknown>): string {
  if (kind === 'always') return why ?? `not always: ${name}`;
  if (kind === 'sometimes') return `in no run from here: ${name}`;
  const end =
    run.loopsTo === undefined
      ? 'the run ends here'
      : `from here the run repeats forever, starting after step ${run.loopsTo}`;
  return `not eventually: ${name}; ${end}`;
}
