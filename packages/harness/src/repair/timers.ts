// Repairs for a timer that does not fire when it has work to do.

import type { Remedy, Repair } from './remedy.ts';

/** `retry-r1` and `retry-r2` are set by the same line. */
function familyOf(name: string): string {
  return name.replaceAll(/\d+/g, '#');
}

function isLike(one: string, other: string): boolean {
  return familyOf(one) === familyOf(other);
}

function called(name: string): string {
  return familyOf(name) === name ? `its timer '${name}'` : `a timer like '${name}'`;
}

export const repeatedTimer: Remedy = ({ timers }, propose) => ({
  timer: (handle, name) => {
    handle();
    if (!timers.has(name)) propose(repeat(name));
  },
});

function repeat(timer: string): Repair {
  return {
    key: familyOf(timer),
    change: `sets ${called(timer)} again whenever it fires`,
    advice:
      'A timer fires once. Look for a path that leaves work open and does not set the timer: in onTimer, or where new work begins.',
    apply: ({ context, timers }) => ({
      timer: (handle, name, delayMs) => {
        handle();
        if (isLike(name, timer) && !timers.has(name)) context.setTimer(name, delayMs);
      },
    }),
  };
}

/** A short delay only shifts a race. So this looks for a timer that is set anew when it should have fired already. */
export const undisturbedTimer: Remedy = ({ context, timers }, propose) => {
  const firstDueMs = new Map<string, number>();
  return {
    calls: {
      setTimer: (name, delayMs) => {
        if (!timers.has(name)) firstDueMs.set(name, context.now() + delayMs);
        else if (context.now() > (firstDueMs.get(name) ?? Infinity)) propose(leaveAlone(name));
        context.setTimer(name, delayMs);
      },
    },
  };
};

function leaveAlone(timer: string): Repair {
  return {
    key: familyOf(timer),
    change: `does not set ${called(timer)} anew while it runs`,
    advice:
      'setTimer replaces a running timer of the same name. Look for a call that puts the timer off although earlier work waits for it.',
    apply: ({ context, timers }) => ({
      calls: {
        setTimer: (name, delayMs) => {
          if (!isLike(name, timer) || !timers.has(name)) context.setTimer(name, delayMs);
        },
      },
    }),
  };
}

export const uncancelledTimer: Remedy = ({ context, timers }, propose) => ({
  calls: {
    cancelTimer: (name) => {
      if (timers.has(name)) propose(neverCancel(name));
      context.cancelTimer(name);
    },
  },
});

function neverCancel(timer: string): Repair {
  return {
    key: familyOf(timer),
    change: `never cancels ${called(timer)}`,
    advice:
      'Look for a call of cancelTimer while other work still needs the timer, or for later work that does not set it again.',
    apply: ({ context }) => ({
      calls: {
        cancelTimer: (name) => {
          if (!isLike(name, timer)) context.cancelTimer(name);
        },
      },
    }),
  };
}

export const restartedTimer: Remedy = ({ timers, former }, propose) => ({
  start: (handle) => {
    handle();
    for (const name of former?.timers.keys() ?? []) if (!timers.has(name)) propose(resume(name));
  },
});

function resume(timer: string): Repair {
  return {
    key: familyOf(timer),
    change: `sets ${called(timer)} again after a restart`,
    advice: 'A crash takes all timers. onStart must resume the work that was open.',
    apply: ({ context, timers, former }) => ({
      start: (handle) => {
        handle();
        for (const [name, delayMs] of former?.timers ?? []) {
          if (isLike(name, timer) && !timers.has(name)) context.setTimer(name, delayMs);
        }
      },
    }),
  };
}
