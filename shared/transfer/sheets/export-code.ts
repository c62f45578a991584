/**
 * The last column of an export records what each row held, so that an import can tell an edit from a value that has
 * become old. The code is `r`, a hash of the record's identity, and a token for each cell that is not empty: a hash of
 * the field, then one of the value. Exports outlive versions, so these hashes must never change.
 */
import { fnv1a } from '../../domain/state/fnv.ts';
import type { Column, Fields } from './sheet.ts';

export const EXPORT_CODE_HEADER = 'Export code';

const hash = (text: string, length: number) =>
  ((fnv1a(text) >>> 0) % 36 ** length).toString(36).padStart(length, '0');

export const fieldHash = (field: string): string => hash(field, 3);
/** Stands for the text of a cell. */
export const fingerprint = (cell: string): string => (cell === '' ? '' : hash(cell, 5));
/** Another shop may have the same id, but not from the same moment. */
export const identityOf = ({ id, createdAt }: Fields): string => hash(JSON.stringify([id, createdAt]), 6);

/** @param cells the row's text in each of the columns */
export function writeExportCode(columns: readonly Column[], row: Fields, cells: readonly string[]): string {
  const tokens = columns.map(({ field, computed }, i) => {
    const value = computed || field === 'id' ? '' : fingerprint(cells[i] ?? '');
    return value === '' ? '' : fieldHash(field) + value;
  });
  return `r${identityOf(row)}${tokens.join('')}`;
}

/** Null if the cell holds no code. */
export function readExportCode(cell = '') {
  const [, identity, tokens = ''] = /^r([a-z\d]{6})((?:[a-z\d]{8})+)$/.exec(cell.trim()) ?? [];
  if (identity === undefined) return null;
  const values = new Map(tokens.match(/.{8}/g)?.map((token) => [token.slice(0, 3), token.slice(3)]));
  return { identity, fingerprintOf: (field: string) => values.get(fieldHash(field)) ?? '' };
}
