/** The smart plug that feeds a connected printer. See docs/development/printing.md#smart-plugs. */
import { z } from 'zod';
import { Count } from '../quantities.ts';

/** `moonraker` is one of the `[power]` devices of the printer's own host. */
export const PLUG_KINDS = ['shelly', 'tasmota', 'moonraker'] as const;
export type PlugKind = (typeof PLUG_KINDS)[number];

export const AutoOff = z.strictObject({
  idleMinutes: z.int().min(1).max(1_440).meta({ description: 'How long the printer must have been idle.' }),
  belowC: z.int().min(30).max(70).meta({ description: 'Every nozzle and the bed must be cooler, in °C.' }),
});
export type AutoOff = Readonly<z.output<typeof AutoOff>>;

/** Klipper and Marlin stop the hot end's fan at 50 °C. */
export const DEFAULT_AUTO_OFF: AutoOff = { idleMinutes: 10, belowC: 50 };

/**
 * A printer's state from the decision to switch it off until it is on and ready again. Nothing starts
 * meanwhile.
 */
const Shutdown = z.strictObject({
  phase: z.enum(['switchingOff', 'off', 'switchingOn', 'notUp']).meta({
    description:
      'In `switchingOff`, a request may still reach the plug. `notUp`: the printer did not come up.',
  }),
  by: z.enum(['auto', 'person', 'plug']).meta({
    description:
      "Who switched the printer off. `plug` means the plug's own button or app. Only after `auto` is the printer switched on again for a job.",
  }),
  step: Count.meta({ description: 'Increases with each change.' }),
  at: z.number().meta({ description: 'When the phase began, in epoch milliseconds.' }),
});
export type Shutdown = Readonly<z.output<typeof Shutdown>>;

/**
 * The running sum of one print's energy. It is stored so that another workstation can finish it if it takes
 * the printer over.
 */
const Meter = z.strictObject({
  print: z.string(),
  counterWh: z.number().meta({ description: "The plug's counter at the last reading." }),
  usedWh: z
    .number()
    .nullable()
    .meta({ description: 'The energy used up to the last reading. Null if some was missed.' }),
});
export type Meter = Readonly<z.output<typeof Meter>>;

export const Plug = z.strictObject({
  kind: z.enum(PLUG_KINDS),
  url: z.string().nullable().meta({ description: "Null for `moonraker`, which uses the printer's address." }),
  channel: z.string().meta({ description: "The relay's number from 1, or the name of Moonraker's device." }),
  identity: z.string().meta({ description: "The pinned MAC address, or what identifies Moonraker's host." }),
  secretName: z.string().nullable().meta({ description: 'The name of the stored login, if there is one.' }),
  autoOff: AutoOff.nullable().meta({ description: 'Null if only people switch the printer off.' }),
  revision: Count.meta({ description: "Increases whenever a person saves the plug's settings." }),
  shutdown: Shutdown.nullable().meta({
    description: 'Null unless the printer was switched off through PrintRaft.',
  }),
  hadNoEffect: z.boolean().meta({
    description:
      'The printer stayed on when the plug was off. The plug is not switched off again until a person saves its settings.',
  }),
  meter: Meter.nullable(),
});
export type Plug = Readonly<z.output<typeof Plug>>;
