/**
 * The entity registry. Records are immutable: a change replaces the whole record. Amounts are integers in the unit that
 * ends the field's name. Times come from the leader's clock and are for display; the log index defines the order.
 */
import { z } from 'zod';
import { type FieldMap, managed, type RecordOf, storedShape, type StoredShape } from './fields.ts';
import { filamentFields } from './filaments/schema.ts';
import { attachedFileFields } from './files/attachment-schema.ts';
import { fileFields } from './files/schema.ts';
import { seenFileFields, watchedFolderFields } from './folder/schema.ts';
import { jobFields, jobViewFields } from './jobs/schema.ts';
import { journalFields, ledgerFields } from './journal/schema.ts';
import { orderFields } from './orders/schema.ts';
import { productFields } from './catalogue/schema.ts';
import { partFields } from './parts/schema.ts';
import { printerFields } from './printers/schema.ts';
import { firstPriceFields, priceCorrectionFields, printFields } from './prints/schema.ts';
import { Count } from './quantities.ts';
import { taskFields } from './maintenance/schema.ts';
import { rendererFields, slicerFields, slicingFields } from './slicing/schema.ts';
import { spoolFields } from './spools/schema.ts';
import type { Id } from './text.ts';
import { settingsFields } from './settings/schema.ts';
import { credentialFields, formerNameFields, tokenFields, userFields } from './access/schema.ts';
import { extraFieldFields, spoolmanSettingFields, vendorFields } from './spoolman/schema.ts';
import { storeFields } from './stores/schema.ts';
import { detectorFields } from './detector/schema.ts';
import { secretFields } from './secrets/schema.ts';
import { alertFields, channelFields, outboxFields } from './notifications/schema.ts';

/** The entities that users see, by table. `kind` names one in refusals; `idPrefix` starts generated ids (`J-0042`). */
export const ENTITIES = {
  filaments: { kind: 'filament', idPrefix: 'F', fields: filamentFields },
  spools: { kind: 'spool', idPrefix: 'S', fields: spoolFields },
  printers: { kind: 'printer', idPrefix: 'PR', fields: printerFields },
  tasks: { kind: 'task', idPrefix: 'M', fields: taskFields },
  parts: { kind: 'part', idPrefix: 'PT', fields: partFields },
  products: { kind: 'product', idPrefix: 'PD', fields: productFields },
  orders: { kind: 'order', idPrefix: 'O', fields: orderFields },
  jobs: { kind: 'job', idPrefix: 'J', fields: jobFields },
  prints: { kind: 'print', idPrefix: 'P', fields: printFields },
  files: { kind: 'file', fields: fileFields },
} as const;

export type EntityTable = keyof typeof ENTITIES;
/** The tables with generated ids. A file's id is its hash. */
export type NumberedTable = Exclude<EntityTable, 'files'> | 'users' | 'tokens';
export const ENTITY_TABLES = Object.keys(ENTITIES) as readonly EntityTable[];

/** The next number for the generated ids of one table. */
const counterFields = { id: managed(z.string()), next: managed(Count) };

/**
 * Tables that are replicated but never sent to a client: `authorize` hides them, and the activity log skips
 * them.
 */
const PRIVATE = {
  credentials: { fields: credentialFields },
  secrets: { fields: secretFields },
  channels: { fields: channelFields },
  outbox: { fields: outboxFields },
  alerts: { fields: alertFields },
  seenFiles: { fields: seenFileFields },
  journals: { fields: journalFields },
  ledgers: { fields: ledgerFields },
};

/**
 * Tables that a client can query, but does not receive in its subscription. See `ARCHIVE_TABLES` and
 * `AttachedFile`.
 */
const ARCHIVED = {
  archivedParts: { fields: partFields },
  archivedFiles: { fields: fileFields },
  attachedFiles: { fields: attachedFileFields },
};

/** Every table: the entities, and the tables whose changes the activity log does not list. */
const ALL_TABLES = {
  ...ENTITIES,
  settings: { fields: settingsFields },
  counters: { fields: counterFields },
  firstPrices: { fields: firstPriceFields },
  priceCorrections: { fields: priceCorrectionFields },
  vendors: { fields: vendorFields },
  extraFields: { fields: extraFieldFields },
  spoolmanSettings: { fields: spoolmanSettingFields },
  watchedFolders: { fields: watchedFolderFields },
  slicers: { fields: slicerFields },
  renderers: { fields: rendererFields },
  slicings: { fields: slicingFields },
  stores: { fields: storeFields },
  detectors: { fields: detectorFields },
  users: { idPrefix: 'U', fields: userFields },
  tokens: { idPrefix: 'T', fields: tokenFields },
  formerNames: { fields: formerNameFields },
  ...PRIVATE,
  ...ARCHIVED,
};

export type TableName = keyof typeof ALL_TABLES;
export const TABLES = Object.keys(ALL_TABLES) as readonly TableName[];

export type PublicTable = Exclude<TableName, keyof typeof PRIVATE | keyof typeof ARCHIVED>;
export const isArchiveTable = (table: TableName): boolean => Object.hasOwn(ARCHIVED, table);
export const isPublicTable = (table: TableName): table is PublicTable =>
  !Object.hasOwn(PRIVATE, table) && !isArchiveTable(table);
/** The tables that clients receive. */
export const PUBLIC_TABLES: readonly PublicTable[] = TABLES.filter(isPublicTable);

export const isEntityTable = (table: TableName): table is EntityTable => Object.hasOwn(ENTITIES, table);

export const fieldsOf = (table: TableName): FieldMap => ALL_TABLES[table].fields;
/** A record's fields as they appear in the activity log and in exports. */
export const viewFieldsOf = (table: TableName): FieldMap =>
  table === 'jobs' ? jobViewFields : fieldsOf(table);
export const idPrefixOf = (table: NumberedTable): string => ALL_TABLES[table].idPrefix;

type FieldsOf<T extends TableName> = (typeof ALL_TABLES)[T]['fields'];

/** The record type of each table. */
export type Entities = { readonly [T in TableName]: RecordOf<FieldsOf<T>> };

/** The stored schema of each table, as a zod shape. */
export const SHAPES = Object.fromEntries(TABLES.map((table) => [table, storedShape(fieldsOf(table))])) as {
  readonly [T in TableName]: StoredShape<FieldsOf<T>>;
};

/** A new version of a record, or its deletion (`entity: null`). */
export type Change = {
  [T in TableName]: Readonly<{ table: T; id: Id; entity: Entities[T] | null }>;
}[TableName];
