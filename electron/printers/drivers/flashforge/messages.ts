/** What a FlashForge printer answers. Units are from `FlashNetwork.h` in Orca-Flashforge. */
import { z } from 'zod';
import { Nozzle, orNull, Text } from '../fields.ts';

/** Firmware versions differ in whether they send a number or a flag as a string. */
const Numeric = z.union([z.number(), z.string().trim().min(1).transform(Number)]).pipe(z.number());
const Amount = orNull(Numeric.pipe(z.number().nonnegative()));
const Flag = orNull(z.union([z.boolean(), Numeric.transform((value) => value !== 0)]));

/** Errors come with HTTP 200 too. */
export const Answer = z.looseObject({ code: Numeric, message: Text });
export type Answer = z.output<typeof Answer>;

const Filament = z.object({
  materialName: orNull(z.string().trim().max(40).regex(/^\w/)),
  materialColor: orNull(
    z
      .string()
      .regex(/^#?[\da-f]{6}$/i)
      .transform((hex) => `#${hex.slice(-6).toLowerCase()}`),
  ),
});
export type Filament = z.output<typeof Filament>;

/** `stateAction` is 1 while loading and 2 while unloading. `stateStep` 6 means that this is over. */
const Feeder = z.object({ stateAction: Amount, stateStep: Amount });
const Slot = Filament.extend({ slotId: Numeric, hasFilament: Flag });

export const Detail = z.object({
  /** A number, or hexadecimal digits such as `0026`. */
  pid: orNull(z.union([z.number(), z.string().transform((digits) => parseInt(digits, 16))])),
  name: Text,
  model: Text,
  firmwareVersion: Text,
  status: Text,
  errorCode: Text,
  printFileName: Text,
  /** From 0 to 1. */
  printProgress: Amount,
  printLayer: Amount,
  targetPrintLayer: Amount,
  /** The seconds so far, and those that remain. */
  printDuration: Amount,
  estimatedTime: Amount,
  printSpeedAdjust: Amount,
  rightTemp: Amount,
  rightTargetTemp: Amount,
  platTemp: Amount,
  platTargetTemp: Amount,
  /** Such as `0.4mm`. */
  nozzleModel: orNull(z.string().transform((text) => Nozzle.parse(parseFloat(text)))),
  /** The free space, in GiB. */
  remainingDiskSpace: Amount,
  lightStatus: Text,
  cameraStreamUrl: Text,
  /** Whether there is filament in the extruder. */
  hasRightFilament: Flag,
  hasMatlStation: Flag,
  matlStationInfo: orNull(
    Feeder.extend({ currentSlot: Amount, slotInfos: z.array(orNull(Slot)).max(40).catch([]) }),
  ),
  /** The AD5X's spool holder. */
  indepMatlInfo: orNull(Feeder.extend(Filament.shape)),
});
export type Detail = z.output<typeof Detail>;

/** Some firmware lists objects in place of names. */
export const FileNames = orNull(
  z.array(
    z.union([z.string(), z.object({ gcodeFileName: z.string() }).transform((file) => file.gcodeFileName)]),
  ),
);
