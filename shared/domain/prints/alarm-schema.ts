/** An alarm records that a print may have failed. See docs/development/printing.md#failure-detection. */
import { z } from 'zod';
import { CameraFinding } from '../machines/schema.ts';

export const SeenBy = z.enum(['detector', 'printer']);

export const PrintAlarm = z.strictObject({
  at: z.number().meta({ description: 'When the alarm was raised, in epoch milliseconds.' }),
  seenBy: SeenBy,
  finding: CameraFinding.nullable().meta({
    description: 'What the printer detected. Null if the failure detector raised the alarm.',
  }),
  photoAt: z
    .number()
    .nullable()
    .meta({ description: "When the alarm's picture was taken. Null without one." }),
  /** Only a new alarm is `due`, so a print that a person resumes is not paused again. */
  pause: z.enum(['due', 'done', 'failed']).nullable().meta({
    description: 'Null unless PrintRaft pauses the print. `failed` means that the printer would not pause.',
  }),
  verdict: z.enum(['failed', 'fine']).nullable().meta({
    description: 'Whether the print had really failed. Null while that is not known.',
  }),
});
export type PrintAlarm = Readonly<z.output<typeof PrintAlarm>>;

/** Whether a print has an alarm that nobody has answered. */
export const hasOpenAlarm = (print: Readonly<{ alarm: PrintAlarm | null }> | undefined): boolean =>
  print?.alarm?.verdict === null;
