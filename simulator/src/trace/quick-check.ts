// Fast checks for the common lines of a trace. The schema decides about all others, and accepts everything
// that these checks accept; a test compares the two. With the schema alone, checks would take a third of the
// time to open a long trace.

type Fields = Record<string, unknown>;

/** Whether a record is a valid event of a common form. */
export function isUsualEvent(record: Fields): boolean {
  const { n, t, node, cause, effects, state, local, arrived } = record;
  return (
    isCount(n) &&
    n > 0 &&
    isCount(t) &&
    typeof node === 'string' &&
    Array.isArray(cause) &&
    cause.length === 2 &&
    isCount(cause[0]) &&
    isCount(cause[1]) &&
    isUsualKind(record) &&
    (effects === undefined || (Array.isArray(effects) && effects.every(isUsualEffect))) &&
    (state === undefined || (Array.isArray(state) && state.every(isUsualChange))) &&
    (local === undefined || Number.isSafeInteger(local)) &&
    isCountOrAbsent(arrived) &&
    record['disk'] === undefined &&
    record['stopped'] === undefined &&
    record['crashedAfter'] === undefined &&
    record['error'] === undefined &&
    record['words'] === undefined &&
    record['again'] === undefined
  );
}

/** Whether a record is a valid keyframe of a common form. */
export function isUsualKeyframe({ keyframe, state }: Fields): boolean {
  return (
    isCount(keyframe) &&
    keyframe > 0 &&
    isRecord(state) &&
    Object.values(state).every((fields) => fields === null || isRecord(fields))
  );
}

function isUsualKind(record: Fields): boolean {
  switch (record['kind']) {
    case 'message':
      return typeof record['from'] === 'string';
    case 'timer':
      return typeof record['timer'] === 'string';
    case 'sync':
      return true;
    case 'request':
      return (
        typeof record['id'] === 'string' &&
        isTextOrAbsent(record['client']) &&
        isTextOrAbsent(record['operation'])
      );
    case 'drop':
      return (
        typeof record['why'] === 'string' &&
        isTextOrAbsent(record['from']) &&
        isTextOrAbsent(record['request']) &&
        isTextOrAbsent(record['client']) &&
        isTextOrAbsent(record['operation'])
      );
    default:
      return false;
  }
}

function isUsualEffect(effect: unknown): boolean {
  if (!isRecord(effect)) return false;
  switch (effect['do']) {
    case 'send':
      return isUsualSend(effect);
    case 'timer':
      return (
        typeof effect['name'] === 'string' &&
        Number.isFinite(effect['dueMs']) &&
        (effect['localDueMs'] === undefined || Number.isFinite(effect['localDueMs'])) &&
        isCountOrAbsent(effect['i'])
      );
    case 'cancel':
      return typeof effect['name'] === 'string';
    case 'respond':
      return typeof effect['id'] === 'string';
    case 'output':
      return typeof effect['kind'] === 'string';
    case 'note':
    case 'log':
      return typeof effect['text'] === 'string';
    case 'write':
      return (
        typeof effect['key'] === 'string' &&
        effect['refused'] === undefined &&
        effect['landed'] === undefined
      );
    case 'sync':
      return isCountOrAbsent(effect['i']);
    default:
      return false;
  }
}

function isUsualSend({ to, i, same, lost, copy, why, rule }: Fields): boolean {
  return (
    typeof to === 'string' &&
    isCountOrAbsent(i) &&
    (same === undefined || same === true) &&
    (lost === undefined || lost === true) &&
    isCountOrAbsent(copy) &&
    isTextOrAbsent(why) &&
    isCountOrAbsent(rule)
  );
}

function isUsualChange(change: unknown): boolean {
  if (!Array.isArray(change) || change.length < 1 || change.length > 2) return false;
  const path: unknown = change[0];
  return Array.isArray(path) && path.length > 0 && path.every(isUsualStep);
}

function isUsualStep(step: unknown): boolean {
  if (typeof step === 'string' || typeof step === 'number') return true;
  return typeof step === 'object' && step !== null && ('key' in step || 'member' in step);
}

/** Whether a JSON value is an object with fields. */
export function isRecord(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isTextOrAbsent(value: unknown): boolean {
  return value === undefined || typeof value === 'string';
}

function isCountOrAbsent(value: unknown): boolean {
  return value === undefined || isCount(value);
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
