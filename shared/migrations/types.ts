import type { Defaults, Fields, OldShop } from './old-shop.ts';

/** The parsed JSON files at the top of a data folder, by name. */
export type SideFiles = Readonly<Record<string, unknown>>;

export type Context = Readonly<{
  /** The time of the conversion, of the backup, or of an export's newest record, in epoch ms. */
  at: number;
  /**
   * An export has only settings, filaments, spools, printers, tasks, parts, products, orders and jobs, all as live rows. Its
   * jobs are as the API shows them, and it has no connections and no order's `source`.
   */
  isExport: boolean;
  /** Encrypts a value, and returns its row for `secrets`, whose id starts with `prefix`. Null for an export. */
  seal: ((prefix: string, value: string) => Fields) | null;
}>;

type Step = (shop: OldShop, context: Context) => void;

/** What turns the data of one release into that of the next. */
export type Migration = Readonly<{
  /** The format that it leads to. */
  format: number;
  /** The previous release's file in `defaults/`. Records get these first, so the steps see that release's whole form. */
  previousDefaults: Defaults;
  /** In the order in which they run. */
  steps: readonly Step[];
  /** Converts the files beside the records. A file may hold anything, so leave alone what lacks the expected form. */
  files?: (files: SideFiles) => SideFiles;
}>;
