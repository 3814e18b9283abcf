import * as z from 'zod';
import { LANGUAGE_NAMES } from '@netsplit/languages/language';

/** Private settings of a round. */
export const roundSettingsSchema = z.object({
  host: z.enum(['jail', 'direct']),
  /** Languages that are accepted besides TypeScript. */
  languages: z.array(z.enum(LANGUAGE_NAMES)).readonly().optional(),
  /** The hidden tests as one module, so that workers on other machines can run them. */
  hidden: z.string().optional(),
  /** Number of stories for a submission; default none. */
  stories: z.int().min(0).optional(),
  /** Folder of a lab outside of the course, on the machine where the round began. */
  labDir: z.string().optional(),
  /** The name of the round whose hand-ins and decisions this one began with. */
  from: z.string().optional(),
  /** If a later assignment had begun by then: the time of that earlier round, by which this one is ordered among the others. */
  orderedAt: z.string().optional(),
});
export type RoundSettings = z.infer<typeof roundSettingsSchema>;
