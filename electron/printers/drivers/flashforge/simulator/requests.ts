/** The requests that ff-api and Orca-Flashforge send. Any other field, value or command is a violation. */
import { z } from 'zod';

const Colour = z.string().regex(/^#[\dA-F]{6}$/i);
const Slot = z.int().min(1).max(4);
const Mapping = z.strictObject({
  toolId: z.int().min(0).max(3),
  slotId: Slot,
  materialName: z.string().min(1),
  toolMaterialColor: Colour,
  slotMaterialColor: Colour,
});
type Mapping = z.output<typeof Mapping>;

export const Login = z.object({ serialNumber: z.string(), checkCode: z.string() });
export const NoFields = z.strictObject({});

const Job = z.strictObject({
  levelingBeforePrint: z.boolean(),
  flowCalibration: z.boolean(),
  firstLayerInspection: z.boolean().optional(),
  timeLapseVideo: z.boolean().optional(),
  useMatlStation: z.boolean(),
  gcodeToolCnt: z.int(),
  materialMappings: z.array(Mapping).max(4),
});
const CurrentJob = Job.refine(
  ({ useMatlStation, gcodeToolCnt, materialMappings: { length } }) =>
    gcodeToolCnt === length && useMatlStation === length > 0,
);
/** The job settings of firmware before 3.1.3. */
const OldJob = Job.pick({ levelingBeforePrint: true }).transform((job) => ({ ...job, materialMappings: [] }));

export type Job = Readonly<{ levelingBeforePrint: boolean; materialMappings: readonly Mapping[] }>;

export const readJob = (fields: unknown, isOld: boolean): Job => (isOld ? OldJob : CurrentJob).parse(fields);

/** Reads an upload's headers, whose values are JSON, and for the mappings JSON in Base64. */
export function jobInHeaders(headers: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const entries = Object.keys(Job.shape).flatMap((name) => {
    const value = headers[name.toLowerCase()];
    if (typeof value !== 'string') return [];
    const text = name === 'materialMappings' ? Buffer.from(value, 'base64').toString() : value;
    return [[name, JSON.parse(text)] as const];
  });
  return Object.fromEntries(entries);
}

const command = <Name extends string, Args extends z.ZodRawShape>(name: Name, args: Args) =>
  z.strictObject({ cmd: z.literal(name), args: z.strictObject(args) });

export const Control = z.strictObject({
  payload: z.discriminatedUnion('cmd', [
    command('jobCtl_cmd', { jobID: z.literal(''), action: z.enum(['pause', 'continue', 'cancel']) }),
    command('stateCtrl_cmd', { action: z.literal('setClearPlatform') }),
    command('lightControl_cmd', { status: z.enum(['open', 'close']) }),
    command('msConfig_cmd', { slot: Slot, mt: z.string().min(1), rgb: Colour }),
  ]),
});
export type Command = z.output<typeof Control>['payload'];
