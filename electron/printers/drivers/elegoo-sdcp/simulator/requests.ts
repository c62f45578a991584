/** Every request that the sources show. The real firmware may crash on any other, so the simulated one does. */
import { z } from 'zod';

const Switch = z.literal([0, 1]);
const Index = z.int().nonnegative();
const command = <const C extends number[], S extends z.ZodRawShape>(codes: C, shape: S) =>
  z.strictObject({
    Cmd: z.literal(codes),
    Data: z.strictObject(shape),
    RequestID: z.string().min(1),
    // The web page leaves it empty, and the SDK gives it a prefix.
    MainboardID: z.string(),
    TimeStamp: z.int(),
    From: Switch,
  });

const Start = command([128], {
  Filename: z.string().min(1),
  StartLayer: z.literal(0),
  Calibration_switch: Switch,
  PrintPlatformType: Switch,
  Tlp_Switch: Switch,
  slot_map: z.array(z.strictObject({ t: Index, canvas_id: Index, tray_id: Index })),
  // From pycentauri.
  path_prefix: z.literal('/local').optional(),
});
export type Start = z.output<typeof Start>['Data'];

const Command = z.discriminatedUnion('Cmd', [
  command([0, 1, 129, 130, 131, 320, 324], {}),
  Start,
  command([258], { Url: z.literal('/local') }),
  command([259], { FileList: z.array(z.string().startsWith('/local/')).min(1) }),
  command([321], { Id: z.array(z.string()).min(1) }),
  command([386], { Enable: Switch }),
  command([512], { TimePeriod: z.int().positive() }),
]);
export type Command = z.output<typeof Command>;

export const Request = z.strictObject({
  Id: z.string(),
  Topic: z
    .string()
    .regex(/^(sdcp\/request\/.+)?$/)
    .optional(),
  Data: Command,
});

const Digits = z.string().regex(/^\d+$/).transform(Number);
export const Piece = z.strictObject({
  Check: z.literal('1'),
  'S-File-MD5': z.string().regex(/^[\da-f]{32}$/i),
  Offset: Digits,
  Uuid: z.string().min(1),
  TotalSize: Digits,
});
export type Piece = z.output<typeof Piece>;
