// Public descriptions of events. The kernel's own records stay internal.

import type { PendingEvent } from '../event/pending-event.ts';
import type { Kernel } from './kernel.ts';
import type { PendingDescription, TakenEvent } from './options.ts';

/** Describes a pending event. */
export function describePending(kernel: Kernel, event: PendingEvent): PendingDescription {
  const description = {
    cause: event.cause,
    index: event.index,
    atMs: event.atUs / 1000,
    kind: event.kind,
    node: kernel.nameAt(event.node),
  };
  return addDetails(description, kernel, event);
}

/** Describes the present event, which was taken and not yet committed. */
export function describeTaken(kernel: Kernel, event: PendingEvent): TakenEvent {
  const description: TakenEvent = {
    number: kernel.number,
    atMs: kernel.nowMs,
    node: kernel.nameAt(event.node),
    kind: kernel.dropped === undefined ? kindOf(event) : 'drop',
  };
  return addDetails(description, kernel, event);
}

type Details = { -readonly [Key in 'from' | 'body' | 'name' | 'fault']?: PendingDescription[Key] };

/** Adds the optional fields that this kind of event has. It spreads no objects, because a run by hand describes all events in each step. */
function addDetails<Base extends object>(
  base: Base,
  kernel: Kernel,
  event: PendingEvent,
): Base & Details {
  const all: Details = base;
  if (event.from !== -1) all.from = kernel.nameAt(event.from);
  if (event.body !== undefined) all.body = event.body;
  if (event.name !== '') all.name = event.name;
  if (event.fault !== undefined) all.fault = event.fault.fault;
  return base;
}

function kindOf(event: PendingEvent): TakenEvent['kind'] {
  return event.kind === 'fault-begin' || event.kind === 'fault-end' ? 'fault' : event.kind;
}
