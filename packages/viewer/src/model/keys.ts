/** Actions of keys. Buttons use the same names, so that both do the same. */
export type Action =
  | 'step'
  | 'back'
  | 'step-node'
  | 'back-node'
  | 'send'
  | 'receipt'
  | 'next-change'
  | 'previous-change'
  | 'violation'
  | 'previous-violation'
  | 'first'
  | 'last'
  | 'go-to'
  | 'search'
  | 'next-match'
  | 'previous-match'
  | 'why'
  | 'cone'
  | 'only-changed'
  | 'other-run'
  | 'difference'
  | 'both-runs'
  | 'fork'
  | 'play'
  | 'slower'
  | 'faster'
  | 'speed-1'
  | 'speed-2'
  | 'speed-3'
  | 'speed-4'
  | 'zoom-in'
  | 'zoom-out'
  | 'fit'
  | 'axis'
  | 'theme'
  | 'export'
  | 'help'
  | 'close'
  | 'inject-take'
  | 'inject-drop'
  | 'inject-duplicate'
  | 'inject-crash'
  | 'inject-restart'
  | 'inject-cut'
  | 'inject-heal'
  | 'inject-fire';

export type KeyGroup = 'Step' | 'Jump' | 'Explain' | 'Play' | 'View' | 'Fault';

/** In the order in which the help shows them. */
export const KEY_GROUPS: readonly KeyGroup[] = ['Step', 'Jump', 'Explain', 'Play', 'View', 'Fault'];

export interface KeyBinding {
  readonly action: Action;
  /**
   * Names of keys as in `KeyboardEvent.key`. `Shift+` stands before keys whose name does not change with
   * Shift.
   */
  readonly keys: readonly string[];
  /** The key to press first. Faults take two keys, so that a slip does no harm. */
  readonly prefix?: string;
  /** Its description in the help. */
  readonly does: string;
  readonly group: KeyGroup;
}

/** The first key of all faults. */
const INJECT = 'i';

/** Binds keys to actions. The help is made from this table. */
export const keyTable: readonly KeyBinding[] = [
  { action: 'step', keys: ['ArrowRight', 'l', 'j'], does: 'next event', group: 'Step' },
  { action: 'back', keys: ['ArrowLeft', 'h', 'k'], does: 'previous event', group: 'Step' },
  {
    action: 'step-node',
    keys: ['Shift+ArrowRight', 'L', 'J'],
    does: 'next event of the same node',
    group: 'Step',
  },
  {
    action: 'back-node',
    keys: ['Shift+ArrowLeft', 'H', 'K'],
    does: 'previous event of the same node',
    group: 'Step',
  },
  { action: 'violation', keys: ['v'], does: 'next violation', group: 'Jump' },
  { action: 'previous-violation', keys: ['V'], does: 'previous violation', group: 'Jump' },
  {
    action: 'send',
    keys: ['['],
    does: 'to the cause: a message’s send',
    group: 'Jump',
  },
  {
    action: 'receipt',
    keys: [']'],
    does: 'to the effect: a message’s receipt',
    group: 'Jump',
  },
  { action: 'first', keys: ['Home'], does: 'first event', group: 'Jump' },
  { action: 'last', keys: ['End'], does: 'last event', group: 'Jump' },
  { action: 'go-to', keys: ['g'], does: 'go to an event by its number', group: 'Jump' },
  { action: 'search', keys: ['/'], does: 'search', group: 'Jump' },
  { action: 'next-match', keys: ['n'], does: 'next match', group: 'Jump' },
  { action: 'previous-match', keys: ['N'], does: 'previous match', group: 'Jump' },
  {
    action: 'why',
    keys: ['w'],
    does: 'why: back through the events that led to a failure or value',
    group: 'Explain',
  },
  {
    action: 'cone',
    keys: ['c'],
    does: 'only the causes and effects of this event',
    group: 'Explain',
  },
  {
    action: 'next-change',
    keys: ['.'],
    does: 'next change of the chosen field',
    group: 'Explain',
  },
  {
    action: 'previous-change',
    keys: [','],
    does: 'previous change of the chosen field',
    group: 'Explain',
  },
  { action: 'only-changed', keys: ['o'], does: 'only fields that changed', group: 'Explain' },
  { action: 'other-run', keys: ['x'], does: 'the other run', group: 'Explain' },
  { action: 'difference', keys: ['X'], does: 'the first difference of the runs', group: 'Explain' },
  {
    action: 'both-runs',
    keys: ['b'],
    does: 'both runs, one above the other, or one',
    group: 'Explain',
  },
  { action: 'fork', keys: ['f'], does: 'fork here', group: 'Explain' },
  { action: 'play', keys: [' '], does: 'play and pause', group: 'Play' },
  { action: 'slower', keys: ['<'], does: 'play slower', group: 'Play' },
  { action: 'faster', keys: ['>'], does: 'play faster', group: 'Play' },
  { action: 'speed-1', keys: ['1'], does: 'slowest', group: 'Play' },
  { action: 'speed-2', keys: ['2'], does: 'slow', group: 'Play' },
  { action: 'speed-3', keys: ['3'], does: 'fast', group: 'Play' },
  { action: 'speed-4', keys: ['4'], does: 'fastest', group: 'Play' },
  { action: 'zoom-in', keys: ['+', '='], does: 'zoom in', group: 'View' },
  { action: 'zoom-out', keys: ['-'], does: 'zoom out', group: 'View' },
  { action: 'fit', keys: ['0'], does: 'show the whole run', group: 'View' },
  { action: 'axis', keys: ['t'], does: 'even steps, or true time', group: 'View' },
  { action: 'theme', keys: ['d'], does: 'light or dark', group: 'View' },
  { action: 'export', keys: ['e'], does: 'save a picture, the trace or a log', group: 'View' },
  { action: 'help', keys: ['?'], does: 'these keys', group: 'View' },
  { action: 'close', keys: ['Escape'], does: 'close what is open', group: 'View' },
  injection('inject-take', 'i', 'deliver the chosen message, fire the chosen timer'),
  injection('inject-drop', 'd', 'drop the chosen message'),
  injection('inject-duplicate', 'y', 'deliver the chosen message twice'),
  injection('inject-fire', 't', 'fire the chosen timer'),
  injection('inject-crash', 'c', 'crash the node'),
  injection('inject-restart', 'r', 'restart the node'),
  injection('inject-cut', 'p', 'cut a node off'),
  injection('inject-heal', 'h', 'heal the network'),
];

function injection(action: Action, key: string, does: string): KeyBinding {
  return { action, keys: [key], prefix: INJECT, does, group: 'Fault' };
}

export interface KeyPress {
  readonly key: string;
  readonly shiftKey: boolean;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly altKey: boolean;
}

/** The meaning of a key press: an action, or a prefix that waits for the next key. */
export type KeyMeaning =
  | { readonly kind: 'action'; readonly action: Action }
  | { readonly kind: 'prefix'; readonly prefix: string };

/**
 * Finds the meaning of a key press, after a prefix if one was pressed before. Keys held with Ctrl, Alt or the
 * command key belong to the browser.
 *
 * @param can whether an action is possible now; keys of other actions do nothing
 */
export function meaningOf(
  press: KeyPress,
  prefix: string | undefined,
  can: (action: Action) => boolean,
): KeyMeaning | undefined {
  if (press.ctrlKey || press.metaKey || press.altKey) return undefined;
  const isNamed = press.key.length > 1;
  const name = isNamed && press.shiftKey ? `Shift+${press.key}` : press.key;
  const bound = keyTable.filter(({ action }) => can(action));
  const binding = bound.find((one) => one.prefix === prefix && one.keys.includes(name));
  if (binding !== undefined) return { kind: 'action', action: binding.action };
  const isPrefix = prefix === undefined && bound.some((one) => one.prefix === name);
  return isPrefix ? { kind: 'prefix', prefix: name } : undefined;
}

/** The keys of an action as they are printed, for a button's hint: `→`. */
export function keyHint(action: Action): string {
  const binding = keyTable.find((one) => one.action === action);
  const [first] = binding?.keys ?? [];
  if (first === undefined) return '';
  return [...(binding?.prefix === undefined ? [] : [binding.prefix]), keyLabel(first)].join(' ');
}

const LABELS: Readonly<Record<string, string>> = {
  ArrowRight: '→',
  ArrowLeft: '←',
  ' ': 'Space',
  Escape: 'Esc',
};

/** A key as it is printed on a keyboard: `Shift →`. */
export function keyLabel(key: string): string {
  const parts = key.startsWith('Shift+') ? ['Shift', key.slice('Shift+'.length)] : [key];
  return parts.map((part) => LABELS[part] ?? part).join(' ');
}
