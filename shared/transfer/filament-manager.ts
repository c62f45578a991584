/**
 * Reads an export of OctoPrint's FilamentManager plugin: a ZIP file with `profiles.csv` (id, vendor, material,
 * density, diameter) and `spools.csv` (id, profile_id, name, cost, weight, used, temp_offset).
 */
import { strFromU8, unzipSync } from 'fflate/browser';
import { sumBy } from '../lib/arrays.ts';
import { parseCsv, writeCsv } from './csv.ts';

/** Enough for a thousand spools. Unpacking cannot yield, so a ZIP bomb must stay small. */
const MAX_PACKED_BYTES = 24 * 1024;
const MAX_TABLE_BYTES = 128 * 1024;
const MAX_TABLE_ROWS = 5000;
/** Each spool repeats its profile, so the joined table can be far larger than the two. */
const MAX_JOINED_CHARACTERS = 4 * MAX_TABLE_BYTES;

/** Joins the export's tables into a CSV file of spools. Returns null for any other file. */
export function convertFilamentManager(bytes: Uint8Array): string | null {
  const files = unpack(bytes);
  const profiles = readTable(files['profiles.csv']);
  const spools = readTable(files['spools.csv']);
  if (profiles === null || spools?.every((spool) => 'profile_id' in spool) !== true) return null;
  const profileById = new Map(profiles.map((profile) => [profile['id'], profile]));
  const header = [
    'ID',
    'Spool name',
    'Price',
    'Total (g)',
    'Used (g)',
    'Maker',
    'Material',
    'Density',
    'Diameter',
  ];
  const rows = spools.map(({ id = '', profile_id: profile, name, cost, weight, used }) => {
    const { vendor, material, density, diameter } = profileById.get(profile) ?? {};
    return [`S-FM-${id}`, name, cost, weight, used, vendor, material, density, diameter].map(
      (cell) => cell ?? '',
    );
  });
  if (sumBy(rows.flat(), 'length') > MAX_JOINED_CHARACTERS) return null;
  return [...writeCsv([header, ...rows])].join('');
}

function unpack(bytes: Uint8Array): Readonly<Record<string, Uint8Array>> {
  if (bytes.length > MAX_PACKED_BYTES || bytes[0] !== 0x50 || bytes[1] !== 0x4b) return {};
  const wanted = new Set(['profiles.csv', 'spools.csv']);
  let entries = 0;
  try {
    return unzipSync(bytes, {
      filter({ name, originalSize }) {
        // A ZIP64 directory can claim billions of entries.
        if (++entries > 10) throw new RangeError('too many entries');
        return wanted.delete(name) && originalSize <= MAX_TABLE_BYTES;
      },
    });
  } catch {
    return {};
  }
}

function readTable(bytes: Uint8Array | undefined): Readonly<Record<string, string>>[] | null {
  if (bytes === undefined) return null;
  const all: (readonly string[])[] = [];
  for (const row of parseCsv(strFromU8(bytes), ',')) {
    if (row.kind !== 'row' || all.length === MAX_TABLE_ROWS) return null;
    all.push(row.cells);
  }
  const [header = [], ...rows] = all.filter((cells) => cells.length > 1);
  return rows.map((cells) => Object.fromEntries(cells.map((cell, i) => [header[i] ?? '', cell])));
}
