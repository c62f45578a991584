/** "Record this printer": a few minutes of a printer's traffic, without anything private. */
import { z } from 'zod';
import type { PrinterProblem } from './printer-status.ts';

export const DEFAULT_RECORDING_SECONDS = 180;
export const RecordingSeconds = z.int().min(1).max(600).default(DEFAULT_RECORDING_SECONDS);

/** `start` leaves a running recording as it is, and replaces a finished one. */
export const RecordingAction = z.discriminatedUnion('action', [
  z.object({ action: z.literal('start'), seconds: RecordingSeconds }),
  z.object({ action: z.enum(['status', 'stop']) }),
]);
export type RecordingAction = z.output<typeof RecordingAction>;

export const RecordingStatus = z.discriminatedUnion('state', [
  z.object({ state: z.literal('recording'), remainingSeconds: z.int() }),
  z.object({ state: z.literal('finished'), sizeBytes: z.int() }),
]);
export type RecordingStatus = z.output<typeof RecordingStatus>;

/** `recording` is the printer's newest, or null if no reachable workstation has one. */
export type RecordingResult = Readonly<
  { ok: true; recording: RecordingStatus | null } | { ok: false; problem: PrinterProblem }
>;

/** The recording's file name. It does not name the printer, because the file is meant to be sent to others. */
export const RECORDING_FILE_NAME = 'printer-recording.jsonl';
