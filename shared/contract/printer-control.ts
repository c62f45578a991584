/** Requests that configure or command a connected printer. */
import { z } from 'zod';
import { normaliseAddress, parseCameraAddress } from '../drivers/address.ts';
import { DRIVER_KINDS, type DriverKind, MANIFESTS } from '../drivers/manifests.ts';
import { type ButtonControl, type ControlAction, type ControlParams, CONTROLS } from './controls.ts';
import {
  MAX_STATUS_TEXT,
  PrinterInfo,
  PrinterProblem,
  PrinterReport,
  Temperature,
} from './printer-status.ts';

const optionsOf = (kind: DriverKind) => new Map(Object.entries(MANIFESTS[kind].startOptions ?? {}));

const START_OPTIONS_HELP = DRIVER_KINDS.flatMap((kind) => {
  const options = [...optionsOf(kind)].map(
    ([name, { choices }]) => `\`${name}\` (${Object.keys(choices).join(', ')})`,
  );
  return options.length === 0 ? [] : `For \`${kind}\`: ${options.join(', ')}.`;
});

/** Says what is wrong with a choice, if anything. */
function checkStartOption(kind: DriverKind, name: string, choice: string | null): string | undefined {
  const options = optionsOf(kind);
  const option = options.get(name);
  if (option === undefined)
    return `must be a start option of ${kind}, which has ${[...options.keys()].join(', ') || 'none'}`;
  const choices = Object.keys(option.choices);
  return choice === null || choices.includes(choice) ? undefined : `must be one of ${choices.join(', ')}`;
}

/** A connection as a person enters it. It has no traits: the receiving workstation takes them from its own manifest. */
export const ConnectionInput = z
  .strictObject({
    kind: z.enum(DRIVER_KINDS),
    url: z.string().max(200).meta({ description: 'A URL, or a host with an optional port.' }),
    secret: z
      .string()
      .max(256)
      .regex(/^[\x20-\x7e]*$/, 'must be printable ASCII')
      .nullish()
      .meta({
        description:
          'The API key, password or access code; empty for none. If omitted, the stored one is kept unless the kind changes, or the address does and the printer cannot prove its identity there.',
      }),
    serial: z
      .string()
      .regex(/^[\w-]{0,64}$/, 'must be up to 64 letters and digits')
      .nullish()
      .meta({ description: 'For the kinds that take one. By default it is read from the printer.' }),
    retrust: z.boolean().optional().meta({
      description: 'Forgets the pinned identity and certificate of a printer that was replaced or reset.',
    }),
    samePrinter: z.boolean().optional().meta({
      description: 'Refuses a new address, and changes nothing, unless the same printer answers there.',
    }),
    cameraUrl: z
      .string()
      .max(1000, { abort: true })
      .refine((text) => parseCameraAddress(text) !== null, 'must be an http, https, rtsp or rtsps URL')
      .nullish()
      .meta({
        description:
          'A snapshot, MJPEG or RTSP URL to use instead of the camera that the printer reports. Its user name, password, path and query are stored as secrets. A path of `***` keeps the stored one, and is refused if the scheme, host or port changes.',
      }),
    cameraUser: z
      .string()
      .max(128)
      .regex(/^[^:\p{Cc}]*$/u, 'must not contain a colon')
      .nullish()
      .meta({
        description:
          'For Basic or digest authentication at `cameraUrl`. Send it together with `cameraPassword`.',
      }),
    cameraPassword: z.string().max(256).nullish().meta({
      description:
        "If both are empty, the stored login is deleted. If both are omitted, it is kept unless the camera's host or port changes.",
    }),
    startOptions: z
      .record(z.string().max(64), z.string().max(64).nullable())
      .nullish()
      .meta({
        description: [
          "Changes the named options, from the next print on. Null restores the model's default of one, or of all.",
          'A choice that the model lacks has no effect.',
          ...START_OPTIONS_HELP,
        ].join(' '),
      }),
  })
  .superRefine(({ kind, url, startOptions }, context) => {
    for (const [name, choice] of Object.entries(startOptions ?? {})) {
      const message = checkStartOption(kind, name, choice);
      if (message !== undefined) context.addIssue({ code: 'custom', path: ['startOptions', name], message });
    }
    const { address } = MANIFESTS[kind];
    const schemes = Object.keys(address.schemes).join(' or ');
    const message = `must be a host such as ${address.example}, or an ${schemes} URL without a password`;
    if (normaliseAddress(address, url) === null) context.addIssue({ code: 'custom', path: ['url'], message });
  });
export type ConnectionInput = z.output<typeof ConnectionInput>;

const Failed = z.object({ ok: z.literal(false), problem: PrinterProblem });

/** A printer that answers can still have a `report.problem`, such as Developer Mode being off. */
export const ConnectionTest = z.union([
  z.object({ ok: z.literal(true), info: PrinterInfo, report: PrinterReport }),
  Failed,
]);
export type ConnectionTest = z.output<typeof ConnectionTest>;

export const CONTROL_ACTIONS = Object.keys(CONTROLS) as readonly ControlAction[];
export const BUTTON_CONTROLS = CONTROL_ACTIONS.filter(
  (action): action is ButtonControl => !CONTROLS[action].inPanel,
);

const File = z.string().max(MAX_STATUS_TEXT).nullish().meta({
  description: "The status's `file`. If the printer has moved on to another print, nothing is sent.",
});

const RunId = z.string().max(MAX_STATUS_TEXT).nullish().meta({
  description: "The status's `runId`, which also tells two prints of one file apart.",
});

/** The fields of a request, apart from `action`. */
export function controlFields(action: ControlAction): z.ZodRawShape {
  const { forPrint, params } = CONTROLS[action];
  return { ...(forPrint && { file: File, runId: RunId }), ...params };
}

export type ControlRequest = {
  [A in ControlAction]: Readonly<{ action: A; file?: string | null; runId?: string | null }> &
    ControlParams<A>;
}[ControlAction];

export const ControlRequest = z.discriminatedUnion(
  'action',
  CONTROL_ACTIONS.map((action) => z.object({ action: z.literal(action), ...controlFields(action) })) as never,
) as unknown as z.ZodType<ControlRequest, ControlRequest>;

/** `ok` means that the printer accepted the command. Its status shows the effect. */
export const ControlResult = z.union([z.object({ ok: z.literal(true) }), Failed]);
export type ControlResult = z.output<typeof ControlResult>;

export const MAX_OBJECTS = 500;
export const MAX_OUTLINE_POINTS = 32;
const Point = z.tuple([z.number(), z.number()]);

/** Something that a print can leave out. */
export const PlateObject = z.object({
  id: z.string().max(MAX_STATUS_TEXT).meta({ description: "The object's id, as in the status's `skipped`." }),
  name: z.string().max(MAX_STATUS_TEXT),
  outline: z
    .array(Point)
    .max(MAX_OUTLINE_POINTS)
    .meta({ description: "Empty if the object's position is not known." }),
});
export type PlateObject = z.output<typeof PlateObject>;

/** A plate as seen from above. X runs to the right and Y to the back, in one unit that is not always millimetres. */
export const PlateLayout = z.object({
  bed: z.tuple([Point, Point]).nullable().meta({ description: 'The front left and back right corners.' }),
  objects: z.array(PlateObject).max(MAX_OBJECTS).meta({ description: 'Empty if the file labels none.' }),
});
export type PlateLayout = z.output<typeof PlateLayout>;

/** `file` and `runId` name the print that the objects belong to. */
export const PrintObjects = PlateLayout.extend({
  file: PrinterReport.shape.file,
  runId: PrinterReport.shape.runId,
});
export type PrintObjects = z.output<typeof PrintObjects>;
export type ObjectsResult = (Readonly<{ ok: true }> & PrintObjects) | z.output<typeof Failed>;

/** Each workstation keeps one sample per interval, in memory. There are none while a printer is offline. */
export const TEMPERATURE_INTERVAL_MS = 5_000;
export const TEMPERATURE_HISTORY_MS = 20 * 60_000;

export const TemperatureSample = z.object({ at: z.number(), temperatures: z.array(Temperature) });
export type TemperatureSample = z.output<typeof TemperatureSample>;

export type SavedLogins = Readonly<{ camera: boolean; plug: boolean }>;
