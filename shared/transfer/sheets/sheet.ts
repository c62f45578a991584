/** A sheet defines how one table is exported to and imported from CSV. */
import type { FileMessage } from '../../contract/file-issues.ts';
import type { DateOrder } from '../../contract/import-export.ts';
import type { CommandType } from '../../domain/commands.ts';
import type { FieldMap, RecordOf } from '../../domain/fields.ts';
import type { State } from '../../domain/model.ts';
import type { Id } from '../../domain/text.ts';
import { type Codec, codecFor } from './codecs.ts';

/** A row's values by field: all of them on export, and those present in the file on import. */
export type Fields = Readonly<Record<string, unknown>>;
export type UnvalidatedCommand = Readonly<{ type: CommandType } & Record<string, unknown>>;
/** A problem with a row. `field` is null if it is not specific to one cell. */
export type RowIssue = Readonly<{ field: string | null }> & FileMessage;

/** The commands that make a record match its row. */
export type RowPlan = Readonly<{
  issues: readonly RowIssue[];
  /** If set, the row is skipped with this warning. */
  skipReason?: RowIssue;
  /** Describes how the imported record differs from the row. */
  warning?: RowIssue;
  /** An implausible weight, which a person must confirm. */
  question?: RowIssue;
  /** Creates the record if it is new. `before` runs ahead of it, and `after` once the id is known. */
  create: UnvalidatedCommand | null;
  before?: readonly UnvalidatedCommand[];
  after: (id: Id) => readonly UnvalidatedCommand[];
  /** Commands deferred until all rows have been processed. */
  deferred?: (id: Id) => readonly UnvalidatedCommand[];
}>;

export type Column = Readonly<{
  field: string;
  header: string;
  /** Alternative headers, in lower case. */
  aliases: readonly string[];
  /** Maintained by the shop: exported, but ignored on import. */
  computed: boolean;
  /** Although it is computed, a new record starts with this value. */
  isInitial?: boolean;
  /** The field can hold several lines, as G-code does. In other cells, a line break is read as a space. */
  multiline?: boolean;
  /** Only the row's length limits its cells, which may list thousands of items. */
  isLong?: boolean;
  write: (row: Fields) => string;
}> &
  Pick<Codec<unknown>, 'read' | 'quantity'>;

/** What is needed to read a table. */
export type TableLayout = Readonly<{
  columns: readonly Column[];
  /** Columns that are read but never written. */
  importColumns?: readonly Column[];
  /** Maps a column's field to the field that takes its cell instead if that is a percentage, such as `50%`. */
  percentFields?: Readonly<Record<string, string>>;
  /** By field, the cells that say that nobody knows the value. They set `hasUnknown` in place of the field. */
  unknownCells?: Readonly<Record<string, RegExp>>;
  /** A file must have all the columns of at least one of these sets. */
  requiredColumns: readonly (readonly string[])[];
  /** Columns that mark a file as this table, however many columns it shares with another. */
  distinctiveColumns?: readonly string[];
  /** Decides between tables that fit equally many columns. It gets the file's header for each field. */
  isSuggestedBy?: (headers: ReadonlyMap<string | undefined, string>) => boolean;
  /** Discards the columns that `isPersonalColumn` names, even if they are mapped, and gives no examples of the others. */
  hasPersonalData?: boolean;
  /** Columns that other tables have too, and that so say nothing about what a file is. */
  incidentalColumns?: readonly string[];
  /** The one field that may read such a column, because it keeps only a yes or no. */
  flagField?: string;
  /** How the program that writes this table orders its dates, if it does so in every country. */
  usualDateOrder?: DateOrder;
  /** Every row that is left out gets a warning, even a total. */
  reportsTotals?: boolean;
}>;

export const readableColumns = ({ columns, importColumns = [] }: TableLayout): readonly Column[] => [
  ...columns,
  ...importColumns,
];

/** The columns whose values are imported. */
export const mappableColumns = (layout: TableLayout): readonly Column[] =>
  readableColumns(layout).filter(({ computed }) => !computed);

/** Converts a row to the records that it stands for. */
export type RowExpander = (
  given: Fields,
) => Readonly<{ records: readonly Fields[]; error?: RowIssue; warning?: RowIssue }>;

export type Sheet = TableLayout &
  Readonly<{
    table: 'filaments' | 'spools' | 'printers' | 'jobs' | 'products';
    /** Creates the expander for one file. By default, each row is one record. */
    expander?: (shop: State) => RowExpander;
    /**
     * The records to export, in order.
     * @param includeArchived adds the table's archive, if it has one
     */
    records: (shop: State, includeArchived: boolean) => Iterable<Fields>;
    /** A record's values by column, if they are not simply its fields. */
    rowOf?: (record: Fields, shop: State) => Fields;
    /** Fields that state one fact together, such as where a spool is. */
    linkedFields?: readonly string[];
    /** Whether a new record must be imported before the others. */
    isFirst?: (given: Fields) => boolean;
    /**
     * @param given the row's values
     * @param shop the state after importing the previous rows
     */
    plan: (given: Fields, shop: State) => RowPlan;
  }>;

/**
 * One column for each field that has a `csv` header, in the order of the fields.
 * @param codecs replaces the codec that a field's type and unit would select
 */
export function columnsFor<F extends FieldMap>(
  fields: F,
  codecs: { readonly [K in keyof F]?: Codec<RecordOf<F>[K]> } = {},
): Column[] {
  return Object.entries(fields).flatMap(([name, field]): Column[] => {
    if (field.csv === undefined) return [];
    const [header, ...aliases] = field.csv;
    const { write, read, quantity } = (codecs[name] as Codec<unknown> | undefined) ?? codecFor(field);
    return [
      {
        field: name,
        header,
        aliases,
        computed: field.exportOnly === true,
        multiline: field.schema.safeParse('one\ntwo').success,
        write: (row) => write(row[name]),
        read,
        quantity,
      },
    ];
  });
}

/** Adds columns that the entity does not store. `extras` lists them under the field whose column they follow. */
export function withColumnsAfter(
  columns: readonly Column[],
  extras: Readonly<Record<string, FieldMap>>,
): Column[] {
  return columns.flatMap((column) => [column, ...columnsFor(extras[column.field] ?? {})]);
}

const byId = (a: Readonly<{ id: Id }>, b: Readonly<{ id: Id }>) => (a.id < b.id ? -1 : 1);
/** Sorts records by id, so that every workstation exports the same order. */
export const inIdOrder = <E extends Readonly<{ id: Id }>>(table: ReadonlyMap<Id, E>): E[] =>
  [...table.values()].sort(byId);
