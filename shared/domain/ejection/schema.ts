/** The stored values of printers that clear their own plate. See docs/development/printing.md#ejection. */
import { z } from 'zod';
import { input, managed } from '../fields.ts';
import { Count, Interval, Length } from '../quantities.ts';

const MAX_SNIPPET = 8_000;
/** The least height of the nozzle above the part when a snippet begins. */
export const CLEARANCE_MM = 5;
/** The bytes that an upload reserves for the commands and comments that fit a snippet into the end code. */
export const SURROUNDING_BYTES = 160;
const CONTROLS = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u2028\u2029\u202a-\u202e\u2066-\u2069]/u;

export const withoutComments = (gcode: string) => gcode.replace(/;.*/g, '');

/**
 * The shop's own G-code that ejects a part, or empty. Line endings become `\n`. Its placeholders and moves are judged
 * by `snippetFault`, not here, so that a stored snippet can always be read.
 */
export const Snippet = z
  .string()
  .overwrite((text) => text.replace(/\r\n?/g, '\n'))
  .trim()
  .max(MAX_SNIPPET, `must be at most ${MAX_SNIPPET} characters`)
  .refine((text) => !CONTROLS.test(text) && text.isWellFormed(), {
    error: 'must not contain control characters',
    params: { reason: 'controls' },
  })
  // Bambu Lab printers ignore whatever follows an EXECUTABLE_BLOCK comment.
  .refine(
    (text) => text === '' || (withoutComments(text).trim() !== '' && !text.includes('EXECUTABLE_BLOCK')),
    {
      error: 'must contain a command, and no EXECUTABLE_BLOCK comment',
      params: { reason: 'noCommand' },
    },
  );

/** What a command can do that matters to an ejection. `homeZ` includes probing, and `unknown` may be anything. */
const Effect = z.enum(['moveXY', 'moveZ', 'extrude', 'homeZ', 'setPosition', 'motorsOff', 'unknown']);
export type Effect = z.output<typeof Effect>;

const MAX_COMMANDS = 2_000;

/** A printer's commands, by their name in upper case: a macro's effects in order, or null if it is built in. */
export const KnownCommands = z
  .record(z.string().regex(/^[^a-z\s]{1,80}$/), z.array(Effect).max(16).readonly().nullable())
  .refine((commands) => Object.keys(commands).length <= MAX_COMMANDS)
  .readonly();
export type KnownCommands = z.output<typeof KnownCommands>;

const SNIPPET_PROBLEMS = [
  'badPlaceholder',
  'noNumber',
  'noCommand',
  'belowBed',
  'homesOverPart',
  'fakesPosition',
  'motorsOff',
] as const;

/** Why a snippet must not be sent. `text` is the placeholder or command at fault. */
export type SnippetFault = Readonly<{ problem: (typeof SNIPPET_PROBLEMS)[number]; text: string }>;

/** An edge of the area that a person says is cleared. */
const areaEdge = (description: string, header: string) =>
  input(z.int().min(0, 'must not be negative').max(10_000).nullable().default(null), {
    description: `With \`clears: area\`, the area's ${description}. Null is the bed's edge.`,
    csv: [header],
  });

export const printerEjectionFields = {
  selfClearing: input(z.boolean().default(false), {
    description: 'Whether a print that ejects its part counts as a confirmation that the plate is clear.',
    csv: ['Self-clearing'],
  }),
  maxEjectHeightMm: input(Length.nullable().default(null), {
    description: 'The tallest part that the printer can eject. Null means any.',
    csv: ['Tallest part (mm)'],
  }),
  maxCycles: input(Interval.default(10), {
    description: 'How many prints in a row may clear the plate before a person has to.',
    csv: ['Cycle limit'],
  }),
  stackSize: input(Interval.nullable().default(null), {
    description:
      "How many spare plates the printer's plate changer holds. Null without a changer. See `printer.refill`.",
    csv: ['Plate stack'],
  }),
  ejectSnippet: input(Snippet.default(''), {
    description:
      'G-code for the end of each upload that does not eject by itself. Changing it needs `settings.manage`.',
    csv: ['Ejection G-code'],
  }),
  pusherWidthMm: input(Length.default(40), {
    description: 'The width of the head or scraper with which plain moves push parts off.',
    csv: ['Pusher width (mm)'],
  }),
  clears: input(z.enum(['plate', 'area', 'assumed']).nullable().default(null), {
    description:
      'What is cleared by an ejection whose moves PrintRaft cannot trace, such as a macro or a plate changer. With null, a person clears the plate. `assumed` counts as `plate` until a person answers. Editing `ejectSnippet` without this field resets it.',
    csv: ['Clears'],
  }),
  clearsFromXMm: areaEdge('lowest X', 'Clears from X (mm)'),
  clearsToXMm: areaEdge('highest X', 'Clears to X (mm)'),
  clearsFromYMm: areaEdge('lowest Y', 'Clears from Y (mm)'),
  clearsToYMm: areaEdge('highest Y', 'Clears to Y (mm)'),
  cycles: managed(Count.default(0), {
    description: 'The prints that have cleared the plate since a person last did.',
    derived: true,
  }),
  platesLeft: managed(Count.default(0), { description: 'The spare plates in the stack.', derived: true }),
  ejectSeconds: managed(
    z
      .strictObject({ file: Count.nullable(), snippet: Count.nullable() })
      .default({ file: null, snippet: null }),
    {
      description:
        "How long recent ejections took, by the file's own G-code and by the snippet. Each is null until one has been timed.",
      derived: true,
    },
  ),
};

/** Why a print does not clear the plate. The last six are known only once it has ended. */
export const Obstacle = z.enum([
  'off',
  'notMarked',
  // Only prints from earlier releases have `format`, since every file format takes a snippet.
  'format',
  ...SNIPPET_PROBLEMS,
  'heightUnknown',
  'tooTall',
  'reachUnknown',
  'placeUnknown',
  'outOfReach',
  'stackEmpty',
  'cycleLimit',
  'skipped',
  'interrupted',
  'unobserved',
  'stopped',
  'complaint',
  'alarm',
]);
export type Obstacle = z.output<typeof Obstacle>;

/**
 * How a print ejects its part. It is decided when the print starts, so that whichever workstation uploads the
 * file sends the same bytes.
 */
export const Ejection = z.strictObject({
  source: z.enum(['file', 'snippet']).nullable().meta({ description: 'What ejects the part, if anything.' }),
  addedText: z.string().meta({ description: 'What is added to the upload. Emptied when the print ends.' }),
  /**
   * This is kept after the print ends, because a reprint of the uploaded file is also metered by its position
   * in that file.
   */
  addedBytes: Count.optional().meta({
    description: 'How much longer the upload is than the plate’s G-code.',
  }),
  maxHeightMm: z
    .number()
    .optional()
    .meta({ description: "The printer's height, which limits the lift. Removed when the print ends." }),
  macros: KnownCommands.optional().meta({
    description:
      "The printer's macros, which decide where `addedText` is inserted. Removed when the print ends.",
  }),
  /**
   * Once set, this is never reset, so changing a setting in mid-print cannot make the ejection count as
   * clearing the plate.
   */
  obstacle: Obstacle.nullable().meta({ description: 'Why a person has to clear the plate.' }),
  cleared: z
    .boolean()
    .meta({ description: 'The end of this print has counted as confirming that the plate is clear.' }),
});
export type Ejection = Readonly<z.output<typeof Ejection>>;

/** The part of an `Ejection` that an upload needs. */
export type Addition = Pick<Ejection, 'addedText' | 'addedBytes' | 'maxHeightMm' | 'macros'>;
