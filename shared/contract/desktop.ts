/**
 * Settings and status of the desktop app. Available only to its own window, not to browsers. Stored locally
 * and never replicated.
 */
import { z } from 'zod';
import { LANGUAGE_CHOICES } from '../i18n/language.ts';
import { UpdateAction, UpdateSettings, UpdateState } from './updates.ts';
import { SLICER_NAMES } from '../domain/files/schema.ts';

/**
 * Notification categories that can be turned off. `readOnly`: the shop became read-only, or writable again.
 * `summary`: many print and spool events at once.
 */
export const NOTICE_KINDS = ['finished', 'attention', 'low', 'joinRequest', 'readOnly', 'summary'] as const;
export type NoticeKind = (typeof NOTICE_KINDS)[number];

/** Invalid values in the settings file fall back to the default. */
const enabled = z.boolean().catch(true);
/** The path of a slicer's program, if a person has chosen one. Only `chooseSlicer` sets it. */
const slicerPath = z.string().optional().catch(undefined);

export const DesktopSettings = z.object({
  language: z.enum(LANGUAGE_CHOICES).catch('system'),
  /** Whether to keep this computer from sleeping while the shop depends on it. */
  keepAwake: enabled,
  notices: z
    .object({
      finished: enabled,
      attention: enabled,
      low: enabled,
      joinRequest: enabled,
      readOnly: enabled,
      summary: enabled,
    })
    .catch({ finished: true, attention: true, low: true, joinRequest: true, readOnly: true, summary: true }),
  /** `signedAt` is that of the newest manifest seen in this feed, in epoch milliseconds. */
  updates: UpdateSettings.extend({ signedAt: z.number().optional() }).catch({ enabled: false, feed: '' }),
  prusaSlicer: slicerPath,
  orcaSlicer: slicerPath,
  bambuStudio: slicerPath,
});
export type DesktopSettings = Readonly<z.output<typeof DesktopSettings>>;

export const SLICER_SETTINGS = {
  PrusaSlicer: 'prusaSlicer',
  OrcaSlicer: 'orcaSlicer',
  BambuStudio: 'bambuStudio',
} as const satisfies Record<(typeof SLICER_NAMES)[number], keyof DesktopSettings>;
export type SlicerSetting = (typeof SLICER_SETTINGS)[keyof typeof SLICER_SETTINGS];

export const slicerPathsIn = (settings: DesktopSettings): string[] =>
  SLICER_NAMES.flatMap((name) => settings[SLICER_SETTINGS[name]] ?? []);

export const DEFAULT_SETTINGS: DesktopSettings = DesktopSettings.parse({ notices: {} });

/** A change to one setting. */
export const SettingsChange = z.union([
  z.strictObject({ language: z.enum(LANGUAGE_CHOICES) }),
  z.strictObject({ keepAwake: z.boolean() }),
  z.strictObject({ notice: z.enum(NOTICE_KINDS), enabled: z.boolean() }),
]);
export type SettingsChange = z.output<typeof SettingsChange>;

/** Requests from the window to the desktop app. Each returns the resulting `DesktopStatus`. */
export const DesktopParams = z.discriminatedUnion('type', [
  z.object({ type: z.literal('status') }),
  /** Says that the page shows its first screen, and handles menu actions. */
  z.object({ type: z.literal('usable') }),
  z.object({ type: z.literal('change'), change: SettingsChange }),
  z.object({ type: z.literal('startAtLogin'), on: z.boolean() }),
  /** Copies a diagnostic report to the clipboard. */
  z.object({ type: z.literal('copyDiagnostics') }),
  z.object({ type: z.literal('openLogs') }),
  /** Opens the page of Windows' settings on which a network is made private. */
  z.object({ type: z.literal('openNetworkSettings') }),
  z.object({ type: z.literal('configureUpdates'), settings: UpdateSettings }),
  z.object({ type: z.literal('update'), action: UpdateAction }),
  /** Answers with `slicers`, like the next three. */
  z.object({ type: z.literal('findSlicers') }),
  /** Starts a slicer with a geometry-only copy of a part's model. Needs `files.download`. */
  z.object({ type: z.literal('openInSlicer'), part: z.string(), slicer: z.enum(SLICER_NAMES) }),
  /** Asks for a slicer's program in the system's file dialog, and answers once that closes. Needs `settings.manage`. */
  z.object({ type: z.literal('chooseSlicer') }),
  z.object({ type: z.literal('forgetSlicer'), slicer: z.enum(SLICER_NAMES) }),
]);
export type DesktopParams = z.output<typeof DesktopParams>;

/** `fixed`: the app cannot change the setting; `message` gives the reason. */
export const StartAtLogin = z.object({
  on: z.boolean(),
  fixed: z.boolean(),
  message: z.string().nullable(),
});
export type StartAtLogin = Readonly<z.output<typeof StartAtLogin>>;

export const DesktopStatus = z.object({
  settings: DesktopSettings,
  startAtLogin: StartAtLogin,
  updates: z.object({ feed: z.string(), state: UpdateState }),
  /** The system's BCP 47 language tags, in order of preference. */
  languages: z.array(z.string()),
  about: z.object({
    version: z.string(),
    /** The data directory. */
    records: z.string(),
  }),
  /** The installed slicers. Present only in the answer to a request about slicers. */
  slicers: z.array(z.enum(SLICER_NAMES)).optional(),
  /** Why the request failed, or null on success. */
  problem: z.string().nullable(),
});
export type DesktopStatus = Readonly<z.output<typeof DesktopStatus>>;

/** A hash route, such as `#/settings` or `#/join/PR1-…`. */
export const HashRoute = z.string().regex(/^#\/[a-z]+(\/[\w%.~-]{1,8000})?$/);
