/** Requests that set up a printer's smart plug. It is switched with the control `set-power`. */
import { z } from 'zod';
import { AutoOff, PLUG_KINDS, type PlugKind } from '../domain/power/schema.ts';
import type { CommandResult } from '../domain/results.ts';
import { HTTP_ADDRESS, normaliseAddress } from '../drivers/address.ts';
import { PlugReading, PrinterProblem } from './printer-status.ts';

/** The printer driver whose connection reaches each kind of plug. Null for a plug with its own address and login. */
const HOST_DRIVER: Readonly<Record<PlugKind, string | null>> = {
  shelly: null,
  tasmota: null,
  moonraker: 'moonraker',
};

export const hasOwnAddress = (kind: PlugKind) => HOST_DRIVER[kind] === null;

/** The kinds of plug that a printer with this driver can have. */
export const plugKindsFor = (driver: string | undefined) =>
  PLUG_KINDS.filter((kind) => hasOwnAddress(kind) || HOST_DRIVER[kind] === driver);

export const PlugInput = z
  .strictObject({
    kind: z.enum(PLUG_KINDS),
    url: z.string().max(200).optional().meta({
      description: "A URL, or a host with an optional port. `moonraker` uses the printer's address and key.",
    }),
    channel: z
      .union([z.string().min(1).max(100), z.int().positive().transform(String)])
      .optional()
      .meta({
        description:
          "The relay's number from 1, or the name of Moonraker's device. Needed if there are several.",
      }),
    user: z
      .string()
      .max(64)
      .regex(/^[^:\p{Cc}]*$/u, 'must not contain a colon')
      .optional()
      .meta({ description: '`admin` by default. Send it together with `password`.' }),
    password: z
      .string()
      .max(128)
      .regex(/^\P{Cs}*$/u, 'must be valid text')
      .optional()
      .meta({
        description: 'Empty for none. If omitted, the stored one is kept unless the address changes.',
      }),
    autoOff: AutoOff.nullish().meta({
      description:
        'Switches the printer off when it is idle and cool, and on again for a job. If omitted, it is kept for the same plug.',
    }),
    retrust: z.boolean().optional().meta({ description: 'Accepts another device at the stored address.' }),
  })
  .superRefine(({ kind, url = '' }, context) => {
    if (hasOwnAddress(kind) && normaliseAddress(HTTP_ADDRESS, url) === null)
      context.addIssue({
        code: 'custom',
        path: ['url'],
        message: 'must be a host such as 192.168.1.50, or an http or https URL without a password',
      });
  });
export type PlugInput = z.output<typeof PlugInput>;

export const PlugAction = z.discriminatedUnion('action', [
  z.object({ action: z.enum(['test', 'save']), plug: PlugInput }),
  z.object({ action: z.literal('remove') }),
]);
export type PlugAction = z.output<typeof PlugAction>;

const FoundRelay = PlugReading.pick({ on: true, watts: true }).extend({ channel: z.string() });
export type FoundRelay = z.output<typeof FoundRelay>;

export const PlugTest = z.union([
  z.object({ ok: z.literal(true), relays: z.array(FoundRelay) }),
  z.object({ ok: z.literal(false), problem: PrinterProblem }),
]);

/** A test gives a `PlugTest`. So does saving a plug that cannot be read. */
export type PlugResult = z.output<typeof PlugTest> | CommandResult;
