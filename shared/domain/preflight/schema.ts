/** Why a plate cannot print on a printer. `wants` is what the job or its file needs, and `has` is what is there. */
import { z } from 'zod';
import { NEEDS_CLEARING, PrinterFault, UnknownPart } from '../machines/schema.ts';

const of = <const C extends string, S extends z.ZodRawShape>(code: C, shape: S) =>
  z.object({ code: z.literal(code), ...shape });
const text = z.string();
const number = z.number();

/** `slot` is the printer's own label, such as A2, or the slot's number. */
const InSlot = { tool: number, slot: text };
/** `material` is a family. `colour` is a name or `#rrggbb`. */
const Product = z.object({ material: text.nullable(), colour: text.nullable() });
export type Product = z.output<typeof Product>;

const Difference = {
  wants: text,
  has: text,
  tool: number.optional(),
  slot: text.optional(),
  /** A suitable filament in another of the printer's slots. */
  spare: Product.optional(),
};

export const Blocker = z.discriminatedUnion('code', [
  // The printer cannot take any print now.
  z.object({ code: z.enum(['busy', NEEDS_CLEARING, 'maintenance', 'retired']) }),
  /** The printer cannot be told from another, and they may have swapped addresses. */
  of('identityInDoubt', {}),
  of('fault', { fault: PrinterFault }),
  z.object({ code: z.enum(['switchedOff', 'inUse', 'noStorage', 'faultReported']) }),
  /** The printer shows a prompt that PrintRaft can close. */
  of('prompt', {}),
  /** With `slot`, only that slot has changed, and other jobs may start. */
  of('settling', { slot: text.optional() }),
  /** `problem` is the code of a `PrinterProblem`. */
  of('offline', { problem: text.optional() }),
  of('notReady', { problem: text.optional() }),
  /** Someone has turned a heater on or up since the plate was confirmed. */
  of('heaters', { heater: z.enum(['nozzle', 'bed', 'chamber']), target: number }),

  // The job cannot start now, however well it fits.
  z.object({ code: z.enum(['noCopies', 'held', 'controlOff', 'superseded']) }),

  // The plate does not suit the printer.
  of('otherPrinter', { printer: text }),
  /** `has` is null if the blocker applies to every printer. */
  of('model', { wants: z.array(text).readonly(), has: text.nullable() }),
  z.object({ code: z.enum(['unknownModel', 'noPrinter', 'unapproved', 'fileDeleted']) }),
  /** The plate's moves have not been read yet, so its figures are still the slicer's summary. */
  of('unscanned', {}),
  /**
   * The file's hotends are not known yet. Without them, an H2C may level the bed with one hotend and print in
   * the air with another.
   */
  of('hotendsUnread', {}),
  /** Nothing proves that the file is complete, and nobody has said so. */
  of('mayBeCut', { fileId: text }),
  /**
   * The job's only plate is a mixed one. It waits for another member's `job` or, if that is null, for a print
   * of the plate to end.
   */
  of('mixedPlate', { job: text.nullable() }),
  of('format', { wants: z.array(text).readonly(), has: text }),
  /** The job asks for another polymer than its plate is sliced for. */
  of('slicedMaterial', { wants: text, has: text }),
  of('changer', { wants: text }),
  of('missingTool', { tool: number, slots: number }),
  /** The file uses a tool that the job's materials leave out. */
  of('unlistedTool', { tool: number }),
  of('slots', { wants: number, has: number }),
  /** The print pauses for a person to change the filament. */
  of('changeByHand', {}),
  /** The printer's driver does not know its model or its filament changer, so the start command may be wrong. */
  of('unknownPart', { part: UnknownPart }),
  /** `reported` means that the printer says so, and not only its record. */
  of('nozzle', {
    wantsUm: number,
    hasUm: z.array(number).readonly(),
    reported: z.literal(true).optional(),
    tool: number.optional(),
  }),
  of('plateType', { wants: text, has: text }),
  of('volume', { axis: z.enum(['width', 'depth', 'height']), wantsMm: number, hasMm: number }),
  /**
   * The file ejects its part, which may be taller than the printer can eject. `wantsMm` is null if the height
   * is not known.
   */
  of('ejectHeight', { wantsMm: number.nullable(), hasMm: number }),
  of('tag', { wants: text }),

  // A tool would get the wrong filament, or none.
  of('material', Difference),
  of('colour', Difference),
  of('notAllowed', { material: text }),
  /** `has` lists what the slots that could feed the tool hold. */
  of('noSpool', { wants: Product.optional(), has: z.array(Product).readonly().optional() }),
  of('sharedSpool', {}),
  of('otherSpool', { spool: text }),
  of('spoolElsewhere', { printer: text }),
  of('slotEmpty', InSlot),
  /** The printer's sensor detects no filament. `tool` is left out on a printer with one slot. */
  of('noFilament', { tool: number.optional() }),
  /** `has` is what the printer reports, if that differs from the `linked` spool. */
  of('slotInDoubt', { ...InSlot, linked: Product, has: Product.nullable() }),
  /** The slot has no spool, and its material or colour is not known. */
  of('unlinked', InSlot),
  /** The slot's spool is no longer the one with which the print was started. */
  of('slotChanged', InSlot),
  /** The filament is in the slot `from`, which cannot feed the tool. `slot` could, unless it is null. */
  of('wrongSlot', {
    tool: number,
    slot: text.nullable(),
    from: text,
    wants: Product,
    connected: z.boolean(),
  }),
  /** The spool has to be put into `slot`. `certain` means that it cannot be there already. */
  of('notLoaded', {
    tool: number,
    slot: text.nullable(),
    wants: Product,
    has: Product.nullable(),
    certain: z.boolean(),
    /** The slot reports this filament and the spool is nowhere else, so linking it will do. */
    link: z.literal(true).optional(),
  }),

  // There is too little filament.
  of('grams', { spool: text, wantsMg: number, freeMg: number }),
  of('shortfall', { material: text, colour: text.nullable(), shortMg: number, shade: text.optional() }),
  /** Someone will have to change the spool during the print. */
  of('runsOut', { spool: text, leftMg: number, next: text }),
  /** Using this spool would leave a job further back in the queue short. */
  of('neededLater', { spool: text }),
]);
export type Blocker = Readonly<z.output<typeof Blocker>>;
export type BlockerCode = Blocker['code'];
export type BlockerOf<C extends BlockerCode> = Blocker & Readonly<{ code: C }>;
