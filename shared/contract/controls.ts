/** What a connected printer can be told to do. Buttons, REST routes and CLI commands all come from this table. */
import { z } from 'zod';
import { MAX_SKIPPED, MAX_STATUS_TEXT, type ReportedState } from './printer-status.ts';

export type Control = Readonly<{
  /** For OpenAPI and the CLI's help. */
  summary: string;
  /** The printer states in which the control is offered. */
  states: readonly ReportedState[];
  /**
   * Whether the control acts on the current print. If so, it is sent only while that print lasts, even if the printer
   * is `busy`. Any other control is sent only in `states`.
   */
  forPrint: boolean;
  /** The control is refused while a print is starting or running. */
  betweenPrints?: true;
  /** The state that the control leads to. If the printer is already in it, the control succeeds without a command. */
  leadsTo?: ReportedState;
  /** The control succeeds only once the printer has left `states`. */
  changesState?: true;
  /**
   * The control is safe to send twice. If the printer's owner is slow to pass it on, the workstation that was asked
   * sends it too.
   */
  urgent?: true;
  /**
   * The control only stops motion or heat, so it works without a majority. Any other needs one, because a workstation
   * that is cut off cannot know whether it was removed, or its caller's credential revoked.
   */
  stops?: true;
  /** Whether the UI asks for confirmation. That dialog is also where a person enters the parameters. */
  confirm: boolean;
  /**
   * `PrinterControls` has its own widget for this control. Any other gets a button and a bulk action, and takes only
   * numbers.
   */
  inPanel?: true;
  /**
   * The parameters' schemas, by name, which must not be `action`, `file`, `runId`, `printer` or `operator`. These are
   * the outer bounds: a printer's own limits are in its status.
   */
  params?: Readonly<Record<string, z.ZodType>>;
}>;

const CONNECTED = ['idle', 'busy', 'printing', 'paused'] as const;
const target = (heater: string, maximum: number) =>
  z
    .int()
    .min(0)
    .max(maximum)
    .optional()
    .meta({ description: `In °C, up to the status's \`limits\`. 0 turns the ${heater} off.` });
const Unit = z.int().min(0).max(0xffff).meta({ description: "The `id` of one of the status's `units`." });

const SPEED_PERCENT = { min: 10, max: 300 } as const;
export const MIN_DRYING_C = 45;
export const MAX_DRYING_HOURS = 24;

/** A key is also the last segment of the route and the name of the CLI command. Buttons appear in this order. */
const TABLE = {
  // Pausing is harmless and may be urgent.
  pause: {
    summary: 'Pause the current print.',
    states: ['printing'],
    forPrint: true,
    leadsTo: 'paused',
    changesState: true,
    stops: true,
    confirm: false,
  },
  resume: {
    summary: 'Resume a paused print.',
    states: ['paused'],
    forPrint: true,
    leadsTo: 'printing',
    changesState: true,
    confirm: true,
  },
  cancel: {
    summary: 'Cancel the current print, or its upload.',
    states: ['printing', 'paused'],
    forPrint: true,
    changesState: true,
    stops: true,
    confirm: true,
  },
  'skip-objects': {
    summary: 'Leave objects out of the rest of the current print. Their parts remain to be printed.',
    states: ['printing', 'paused'],
    forPrint: true,
    confirm: true,
    inPanel: true,
    params: {
      objects: z
        .array(z.string().min(1).max(MAX_STATUS_TEXT))
        .min(1)
        .max(MAX_SKIPPED)
        .meta({ description: "The `id`s of some of the printer's `objects`." }),
    },
  },
  'set-speed': {
    summary: 'Set the speed of the current print.',
    states: ['printing', 'paused'],
    forPrint: true,
    confirm: false,
    inPanel: true,
    params: {
      percent: z
        .int()
        .min(SPEED_PERCENT.min)
        .max(SPEED_PERCENT.max)
        .meta({ description: "One of the status's `limits.speeds`, if it has any." }),
    },
  },
  'close-prompt': {
    summary: 'Close the prompt that the printer is showing, without choosing any of its buttons.',
    states: ['idle', 'busy'],
    forPrint: false,
    confirm: false,
    inPanel: true,
  },
  preheat: {
    summary: 'Heat the nozzle or the bed, for 15 minutes or until a print starts.',
    states: ['idle'],
    forPrint: false,
    betweenPrints: true,
    confirm: true,
    inPanel: true,
    params: { nozzleC: target('nozzle', 500), bedC: target('bed', 200) },
  },
  'cool-down': {
    summary: 'Turn off all heaters of a printer that is not printing.',
    states: ['idle', 'busy'],
    forPrint: false,
    betweenPrints: true,
    urgent: true,
    stops: true,
    confirm: false,
    inPanel: true,
  },
  home: {
    summary: 'Home all axes. The plate must be clear.',
    states: ['idle'],
    forPrint: false,
    betweenPrints: true,
    confirm: true,
    inPanel: true,
    params: {
      plateClear: z.boolean().optional().meta({
        description:
          'A person has seen that the plate is clear. It does not override a plate that is recorded as occupied.',
      }),
    },
  },
  'set-light': {
    summary: 'Turn the light on or off.',
    states: CONNECTED,
    forPrint: false,
    confirm: false,
    inPanel: true,
    params: { on: z.boolean() },
  },
  dry: {
    summary: 'Dry the filament in an AMS.',
    states: CONNECTED,
    forPrint: false,
    confirm: true,
    inPanel: true,
    params: {
      unit: Unit,
      celsius: z.int().min(MIN_DRYING_C).max(100).meta({ description: "Up to the unit's `maxDryingC`." }),
      hours: z.int().min(1).max(MAX_DRYING_HOURS),
    },
  },
  'stop-drying': {
    summary: 'Stop drying the filament in an AMS.',
    states: CONNECTED,
    forPrint: false,
    stops: true,
    confirm: false,
    inPanel: true,
    params: { unit: Unit },
  },
  // The printer's owner sends this control to the plug, so no status lists it in `controls`.
  'set-power': {
    summary: "Switch the printer's smart plug. Off is refused unless the printer is idle and cool.",
    states: ['idle', 'error', 'off', 'offline'],
    forPrint: false,
    betweenPrints: true,
    confirm: false,
    inPanel: true,
    params: { on: z.boolean() },
  },
  'restart-firmware': {
    summary: "Restart the printer's firmware. A held printer stays held.",
    // A host may answer while its printer is `off` or `offline`, and find it again only after a restart.
    states: ['idle', 'error', 'off', 'offline'],
    forPrint: false,
    betweenPrints: true,
    confirm: true,
    inPanel: true,
  },
  'emergency-stop': {
    summary: 'Stop the firmware at once, and hold the printer until a person releases it.',
    states: CONNECTED,
    forPrint: false,
    urgent: true,
    stops: true,
    confirm: true,
    inPanel: true,
  },
} as const satisfies Record<string, Control & ({ confirm: true } | { inPanel: true } | { params?: never })>;

type Table = typeof TABLE;
export type ControlAction = keyof Table;
export const CONTROLS: Readonly<Record<ControlAction, Control>> = TABLE;

/** A control's parameters, or `unknown` if it has none. */
export type ControlParams<A extends ControlAction> = Table[A] extends { params: infer P }
  ? { [Name in keyof P]: z.output<P[Name]> }
  : unknown;

/** The controls that get a button and a bulk action from this table alone. */
export type ButtonControl = {
  [A in ControlAction]: Table[A] extends { inPanel: true } ? never : A;
}[ControlAction];

export type ConfirmedControl = {
  [A in ButtonControl]: Table[A]['confirm'] extends true ? A : never;
}[ButtonControl];
