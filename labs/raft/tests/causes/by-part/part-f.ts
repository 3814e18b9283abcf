// The tests of part F that have explainers.

import { partF } from '../../part-f.ts';
import { idleCommands } from '../../part-f/idle-commands.ts';
import { keptSessions } from '../../part-f/kept-sessions.ts';
import { lateRetries } from '../../part-f/late-retries.ts';
import { firstMisstep } from '../explained.ts';
import { joinedSession, wrongSessionStep } from '../late-causes.ts';
import { unsavedSession } from '../unsaved-sessions.ts';
import { withCauses } from './with-causes.ts';

export const explainedF = {
  first: withCauses(
    partF,
    { of: 'example', causes: [firstMisstep] },
    { of: ['F.6'], causes: [unsavedSession] },
    { of: ['F.8'], causes: [joinedSession] },
    { of: ['F.11'], causes: [wrongSessionStep] },
  ),
  lateRetries: withCauses(lateRetries, { of: ['F.13'], causes: [unsavedSession] }),
  keptSessions: withCauses(keptSessions, { of: ['F.19'], causes: [unsavedSession] }),
  idleCommands: withCauses(idleCommands, { of: ['F.24'], causes: [unsavedSession] }),
};
