/** The tables that support CSV export and import. */
import type { SheetName } from '../../contract/import-export.ts';
import { filamentSheet } from './filament.ts';
import { jobSheet } from './jobs.ts';
import { printerSheet } from './printers.ts';
import { productSheet } from './products.ts';
import type { Sheet } from './sheet.ts';
import { spoolSheet } from './spools.ts';

/** In import order: referenced tables come first. */
export const SHEETS = {
  filament: filamentSheet,
  printers: printerSheet,
  spools: spoolSheet,
  jobs: jobSheet,
  products: productSheet,
} as const satisfies Readonly<Record<SheetName, Sheet>>;
