/** What filament changers have in common. Each is an add-on or a fork of Klipper, with objects and commands of its own. */
import { z } from 'zod';
import { type BusyWith, type PrinterFault, type Tray, unknownTray } from '#shared/contract/printer-status.ts';
import type { StartRequest, TraySetting } from '../../driver.ts';
import { orNull } from '../../fields.ts';
import type { RawStatus } from '../messages.ts';

export type ToolMap = StartRequest['trays'];
/** The fields to subscribe to, by object. */
export type Fields = Readonly<Record<string, readonly string[]>>;

/** A changer at one moment. */
export type ChangerState = Readonly<{
  trays: readonly Tray[];
  /** Every tool feeds from the external tray, whatever the map says. */
  isBypassed: boolean;
  busyWith: BusyWith | null;
  /** Why the changer has paused the print, or null. */
  fault: PrinterFault | null;
  /** The G-code that sets a map of existing slots other than a bypass. Throws a `DriverError` if there is none. */
  commands: (map: ToolMap) => string[];
  /** The G-code that puts a person's map back, which may name empty slots. Absent if the changer forgets ours by itself. */
  restore?: (map: ToolMap) => string[];
  /** The G-code that describes the filament in one of its own slots, if it can be told. */
  describe?: (setting: TraySetting) => string[];
  /** The slot that the map gives a tool, or null if that is not known. */
  slotOf: (tool: number) => number | null;
}>;

export type Changer = Readonly<{
  fields: Fields;
  /** Returns null while the changer is disabled, or if its objects are not understood. */
  read: (status: RawStatus) => ChangerState | null;
}>;

/** A running Klipper. */
export type Klipper = Readonly<{
  objects: readonly string[];
  /** The extruders' objects, in the order of the report's `nozzles`. */
  extruders: readonly string[];
  /** Reads a file in the configuration folder. Returns null if there is none. */
  readConfig: (name: string) => Promise<string | null>;
}>;

/** Returns null if the printer does not have this changer. */
export type FindChanger = (klipper: Klipper) => Changer | null | Promise<Changer | null>;

/** A name that goes into G-code may contain nothing that ends a parameter or a line. */
export const SAFE_NAME = /^[\p{L}\p{N}_.-]+$/u;

export const Flag = orNull(z.union([z.boolean(), z.number().transform((value) => value !== 0)]));
export const Integer = orNull(z.int());
export const listOf = <T>(item: z.ZodType<T>) => z.array(item).catch([]);

/** From `RRGGBB` or `RRGGBBAA`, with or without `#`. */
export function hexOf(colour: string | null | undefined): string | null {
  const rgb = /^#?([0-9a-f]{6})(?:[0-9a-f]{2})?$/i.exec(colour ?? '')?.[1];
  return rgb === undefined ? null : `#${rgb.toLowerCase()}`;
}

/** Converts a Spoolman id to a tray's tag. */
export const SpoolmanTag = orNull(
  z
    .union([z.number(), z.string().transform(Number)])
    .pipe(z.int().positive())
    .transform((id) => `spoolman:${id}`),
);

/** Changers remember the last filament of an empty slot, which is left out. */
export function trayOf(index: number, label: string, facts: Partial<Tray>): Tray {
  const tray = { ...unknownTray(index + 1, label), ...facts };
  return tray.loaded === false ? { ...tray, material: null, colourHex: null, tag: null } : tray;
}

/** The nozzles of a changer that does not say which extruder it feeds. */
export const onlyNozzle = ({ extruders }: Klipper): Tray['nozzles'] => (extruders.length > 1 ? null : [0]);

export function pauseFault(text: string, code = ''): PrinterFault {
  return { kind: /run[ -]?out|ran out/i.test(text) ? 'runout' : 'filament', code, text: text.trim() };
}
