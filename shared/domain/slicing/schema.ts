/** Slicing on the shop's own workstations. See docs/development/orders-and-parts.md#slicing. */
import { z } from 'zod';
import { managed, type RecordOf } from '../fields.ts';
import { MESH_LOSSES, Sha256, SLICER_NAMES } from '../files/schema.ts';
import { Count } from '../quantities.ts';
import { line } from '../text.ts';
import { MAX_MIXED_OBJECTS } from '../parts/schema.ts';

export const rendererFields = {
  id: managed(z.string(), { description: 'The ID of a workstation that has OpenSCAD.' }),
  version: managed(z.string(), { description: 'Such as 2021.01.' }),
};

/** The problems that only a template can have. */
const TEMPLATE_PROBLEMS = [
  'template',
  'ignored',
  'unfilled',
  'readsFile',
  'lacksFile',
  'noZip',
  'emptyColour',
  'wholeColour',
  'font',
  'glyph',
  'direction',
] as const;

/** The ways in which a slice can differ from what was asked for. */
const DIFFERENCES = [
  'otherPrinter',
  'otherFilament',
  'otherTemperature',
  'otherGcode',
  'addedEjection',
  'otherSettings',
  'olderProfile',
  'otherTools',
  'otherObjects',
] as const;

export const MAX_REPORT_LINES = 20;

/**
 * Why a model could not be sliced, or a template could not be rendered. `detail` is the program's message, or
 * empty.
 */
export const SliceProblem = z.strictObject({
  code: z.enum([
    'tooLarge',
    'offBed',
    'spreadOut',
    'failed',
    'badOutput',
    'timeout',
    'outOfMemory',
    'cancelled',
    'unavailable',
    'noFile',
    'oldModel',
    'oldSlicer',
    'noSettings',
    'twoNozzles',
    ...DIFFERENCES,
    ...TEMPLATE_PROBLEMS,
  ]),
  detail: line(500),
  report: z.array(line(500)).max(MAX_REPORT_LINES).optional().meta({
    description: "Further error output, without any of the model's data or a person's text.",
  }),
});
export type SliceProblem = Readonly<z.output<typeof SliceProblem>>;

export const InstalledSlicer = z.strictObject({
  name: z.enum(SLICER_NAMES),
  version: line(40).meta({ description: 'Such as 2.9.2. Empty if the program does not say.' }),
  build: line(40).meta({ description: 'Changes whenever the program does.' }),
});

/** The result of slicing the test part with one profile and one build of a slicer. */
export const ProfileTest = z.strictObject({
  profile: Sha256,
  ...InstalledSlicer.pick({ build: true, version: true }).shape,
  problem: SliceProblem.nullable(),
});

export const slicerFields = {
  id: managed(z.string(), { description: 'The ID of a workstation that has a slicer.' }),
  programs: managed(z.array(InstalledSlicer)),
  tests: managed(z.array(ProfileTest), { description: 'The latest test of each profile that needs one.' }),
};
export type Slicers = RecordOf<typeof slicerFields>;

/**
 * A workstation's attempt to slice a model with one profile. While `problem` is null, it is that
 * workstation's claim on the task. It is removed once it succeeds.
 */
const Attempt = z.strictObject({
  profile: z
    .string()
    .nullable()
    .meta({ description: 'Null for the conversion of a STEP file, and for a template.' }),
  source: z.string(),
  holder: z.string(),
  renewedAt: Count.meta({
    description:
      'The log index at which the workstation last renewed its claim. A claim that is not renewed is taken over.',
  }),
  percent: Count,
  problem: SliceProblem.nullable(),
});
export type Attempt = Readonly<z.output<typeof Attempt>>;

/**
 * Whether another try may well succeed, because a person stopped the slicer or the computer may have been
 * busy.
 */
export const isCircumstantial = (problem: SliceProblem | null): boolean =>
  ['cancelled', 'timeout', 'outOfMemory'].includes(problem?.code ?? '');

/**
 * Whether a task has failed and is not retried automatically. `unavailable` does not count, since it is not
 * the model's fault and may be temporary.
 */
export const hasFailed = (attempt: Attempt | undefined): boolean =>
  (attempt?.problem?.code ?? 'unavailable') !== 'unavailable';

/** A plate of several models that a printer is about to start. It is kept with the first member's part. */
export const MixRequest = z.strictObject({
  profile: z.string(),
  members: z
    .array(z.strictObject({ job: z.string(), quantity: Count.min(1) }))
    .min(2)
    .max(MAX_MIXED_OBJECTS),
  at: z.number(),
  hasFailed: z
    .boolean()
    .meta({ description: 'The mixed plate could not be sliced, so its parts are printed separately.' }),
});
export type MixRequest = Readonly<z.output<typeof MixRequest>>;

export const slicingFields = {
  id: managed(z.string(), {
    description: 'The ID of a part that has a model, or is to get one from a template.',
  }),
  requests: managed(
    z.array(z.strictObject({ material: z.string().nullable(), quantity: Count, at: z.number() })).default([]),
    {
      description: 'What a person wants to see sliced without an order, as for a quote.',
    },
  ),
  attempts: managed(z.array(Attempt).default([])),
  mix: managed(MixRequest.nullable().default(null)),
};
export type Slicing = RecordOf<typeof slicingFields>;

/** What identifies a task in a command. */
export type TaskKey = Pick<Attempt, 'profile' | 'source'> & Readonly<{ part: string; isMix?: true }>;

/** The claim or the failure of a task, if it has one. */
export const attemptFor = (
  shop: Readonly<{ slicings: ReadonlyMap<string, Slicing> }>,
  { part, profile, source }: TaskKey,
): Attempt | undefined =>
  shop.slicings
    .get(part)
    ?.attempts.find((attempt) => attempt.profile === profile && attempt.source === source);

/** Why a model has no printable plate yet. */
export const SlicingState = z.discriminatedUnion('code', [
  z.object({ code: z.literal('slicing'), percent: Count }),
  z.object({
    code: z.literal('review'),
    doubt: z.enum(['inches', 'metres', ...MESH_LOSSES, 'unproven']).optional(),
  }),
  /**
   * `isTest` is present if even the test part failed. `profile` is present in that case, or if the problem
   * has a report.
   */
  z.object({
    code: z.literal('failed'),
    problem: SliceProblem,
    profile: z.string().optional(),
    isTest: z.literal(true).optional(),
  }),
  z.object({ code: z.literal('noProfile'), colours: Count.optional() }),
  /**
   * `version` is the slicer version that is needed, if that is known to matter. `isStep` is present if the
   * slicer is needed to convert a STEP file.
   */
  z.object({
    code: z.literal('noSlicer'),
    slicer: z.enum(SLICER_NAMES),
    version: z.string().nullable(),
    isTooNew: z.literal(true).optional(),
    isStep: z.literal(true).optional(),
  }),
]);
export type SlicingState = Readonly<z.output<typeof SlicingState>>;
