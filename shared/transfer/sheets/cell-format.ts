/** What cell parsers take and return. */
import type { FileMessage } from '../../contract/file-issues.ts';
import type { DateOrder, DecimalMark } from '../../contract/import-export.ts';

/** How a column's values are written. Where that is unknown, a cell with two readings is an error. */
export type CellFormat = Readonly<{
  decimal: DecimalMark | undefined;
  dateOrder: DateOrder | undefined;
  /** What the header says about the values, in lower case, such as `kg` or `utc`. May be empty. */
  unit: string;
  /** The shop's time zone. */
  timeZone: string;
  /** The currency that a price must be in. Without it, any will do. */
  currency?: string;
  /** What another cell of the row gives as the currency of its prices. */
  rowCurrency?: string;
}>;

export type CellResult<V> =
  Readonly<{ ok: true; value: V | undefined }> | (Readonly<{ ok: false }> & Required<FileMessage>);

export const ok = <V>(value: V | undefined): CellResult<V> => ({ ok: true, value });
export const fail = (message: Required<FileMessage>) => ({ ok: false, ...message }) as const;
