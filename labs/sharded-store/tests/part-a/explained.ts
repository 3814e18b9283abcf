// Tests of part A with the explainers that fit their scenes.

import { explained } from '@netsplit/harness';
import { unreadLog } from '../causes/unread-log.ts';
import { partA } from '../part-a.ts';

export const firstChanges = explained(partA, unreadLog);
