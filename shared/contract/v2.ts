/**
 * Record schemas for `/api/v2`: the domain model plus computed fields, such as `displayState`.
 * Amounts are integers in the unit that ends the field's name; times are epoch milliseconds.
 */
import { z } from 'zod';
import { ENTITY_TABLES, SHAPES } from '../domain/entities.ts';
import type * as model from '../domain/model.ts';
import { Principal } from '../domain/access/permissions.ts';
import { Plate } from '../domain/files/schema.ts';
import { Scope } from '../domain/access/schema.ts';
import { storedShape } from '../domain/fields.ts';
import { NEEDS_CLEARING } from '../domain/machines/schema.ts';
import { jobViewFields } from '../domain/jobs/schema.ts';
import { Source, USAGE_QUESTIONS } from '../domain/prints/usage-schema.ts';
import { SPOOL_STATES } from '../domain/spools/warning.ts';
import { OrderFigures } from './orders.ts';

const text = z.string();
const integer = z.int();
const time = z.number().meta({ description: 'Epoch milliseconds.' });

export const PRINTER_STATES = ['idle', 'printing', NEEDS_CLEARING, 'maintenance', 'retired'] as const;
const displayState = <const T extends readonly string[]>(states: T) =>
  z.enum(states).meta({ description: 'The state that the screens show and the `state` filter matches.' });

export const Filament = z.object(SHAPES.filaments).meta({ id: 'Filament' });
export const Spool = z
  .object({ ...SHAPES.spools, displayState: displayState(SPOOL_STATES) })
  .meta({ id: 'Spool' });
export const Printer = z
  .object({
    ...SHAPES.printers,
    displayState: displayState(PRINTER_STATES),
    ejectSnippetWarning: text.nullable().meta({
      description: 'Why `ejectSnippet` may not work, such as a command that the printer does not know.',
    }),
  })
  .meta({ id: 'Printer' });
export const Job = z.object(storedShape(jobViewFields)).meta({ id: 'Job' });
export const Print = z
  .object({
    ...SHAPES.prints,
    name: text.meta({
      description:
        "The name of the print's part or file, as the screens show it. Empty if the printer gave no name.",
    }),
    source: Source.nullable().meta({
      description: 'The least reliable source in `usage`. Null while the print is running.',
    }),
    questions: z.array(z.enum(USAGE_QUESTIONS)).meta({ description: 'What a person should check.' }),
  })
  .meta({ id: 'Print' });
export const LibraryFile = z
  .object({
    ...SHAPES.files,
    plates: z.array(
      Plate.extend({ part: text.nullable().meta({ description: 'The part that the plate makes.' }) }),
    ),
    part: text
      .nullable()
      .meta({ description: "The part that the file's model or plates make. Null if they make several." }),
  })
  .meta({ id: 'File' });
export const Order = z
  .object({
    ...SHAPES.orders,
    refundedCents: z.int().meta({ description: 'The sum of `cents` in `refunds`.' }),
    ...OrderFigures.partial().shape,
  })
  .meta({
    id: 'Order',
    description: 'The optional fields are computed, and are in every response to a GET.',
  });
export const User = z.object(SHAPES.users).meta({ id: 'User' });
export const Token = z.object(SHAPES.tokens).meta({ id: 'Token' });

export const Settings = z.object(SHAPES.settings);

const fields = z.record(text, z.unknown()).nullable();
const Activity = z
  .object({
    id: text,
    at: time,
    operator: text,
    workstation: text,
    action: text,
    note: text,
    principal: Principal.optional().meta({
      description: 'Who was authenticated. Absent for the owner of a shop without people.',
    }),
    role: Scope.optional().meta({ description: 'The role that was granted to a person or token.' }),
    undoes: text.nullable(),
    converted: z.literal(true).optional().meta({
      description: 'The entry came from a backup made before the first release, and cannot be undone.',
    }),
    changes: z
      .array(z.object({ table: z.enum(ENTITY_TABLES), id: text, before: fields, after: fields }))
      .readonly(),
  })
  .meta({ id: 'Activity' }) satisfies z.ZodType<model.Activity>;

/** Record schemas by URL path segment. */
export const RECORDS = {
  filaments: Filament,
  spools: Spool,
  printers: Printer,
  tasks: z.object({ ...SHAPES.tasks, due: z.boolean() }).meta({ id: 'Task' }),
  jobs: Job,
  prints: Print,
  files: LibraryFile,
  orders: Order,
  products: z.object(SHAPES.products).meta({ id: 'Product' }),
  parts: z.object(SHAPES.parts).meta({ id: 'Part' }),
  activity: Activity,
} as const;
export type KindName = keyof typeof RECORDS;

/** A page of a list. `next` is the cursor for the next page, or null at the end. */
export const pageSchema = (record: z.ZodType) =>
  z.object({ items: z.array(record), next: text.nullable(), index: integer });

const UndoConflict = z
  .object({ activity: text, refusal: z.object({ code: text, params: z.record(text, z.unknown()) }) })
  .meta({ id: 'UndoConflict', description: 'An activity in an undo list that was not undone, and why.' });

/** The response to a write: the record's id (`ids` if there are several) and its current state. */
export const writeResponseSchema = (record: z.ZodType) =>
  z.object({
    id: text,
    ids: z.array(text).optional(),
    conflicts: z.array(UndoConflict).optional(),
    entity: record.nullable(),
  });
