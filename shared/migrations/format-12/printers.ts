/** Converts what format 8 kept about printers, their runs and their cameras. */
import type { Fields, OldShop } from '../old-shop.ts';
import type { Context, SideFiles } from '../types.ts';

/** The key of a run was its id and its file, on two lines. */
function runOf(key: string) {
  const [, runId = null, file = null] = /^(.+)?\n([^]+)?$/.exec(key) ?? [];
  return { file, runId };
}

type Reports = Readonly<{ spools: Fields[]; own: unknown; cameWhileRunning?: boolean }>;

/** Drops the fields that journals and ledgers have replaced. A spool's weight becomes its opening balance. */
export function dropOldBooks(shop: OldShop): void {
  shop.change('spools', ({ weighedPrints: _, ...spool }) => spool);
  shop.change('prints', (print) => {
    const { spools, own, cameWhileRunning } = print['reports'] as Reports;
    return {
      ...print,
      materials: (print['materials'] as Fields[]).map(({ estimatedMg: _, ...material }) => material),
      reports: {
        spools: spools.map(({ spool, usedMg }) => ({ spool, usedMg })),
        own,
        ...(cameWhileRunning && { cameWhileRunning }),
      },
    };
  });
  shop.change('printers', ({ unclaimed: _, ...printer }) => {
    if (printer['connection'] === null) return printer;
    const { loadedAt, unorderedLoads, lastRun, ...connection } = printer['connection'] as Fields;
    const shown = typeof lastRun !== 'string' ? null : lastRun === '' ? 'nothing' : runOf(lastRun);
    return { ...printer, connection: { ...connection, shown } };
  });
}

/**
 * Moves the query of a camera's address into a secret, since any parameter may be a password. Some cameras take them in the
 * path, as in `/user=ada&password=x`. The first secret decides the shop's key, so the new ones come last.
 */
export function hideCameraQueries(shop: OldShop, { seal }: Context): void {
  for (const printer of shop.rows('printers')) {
    const connection = printer['connection'] as { cameraUrl?: string | null } | null;
    const [, visible, query] = /^([^?=]*[?=])(.+)$/s.exec(connection?.cameraUrl ?? '') ?? [];
    if (query === undefined || seal === null) continue;
    const secret = seal('printer.', query);
    shop.rows('secrets').push(secret);
    printer['connection'] = {
      ...connection,
      cameraUrl: `${visible}***`,
      cameraQuerySecretName: secret['id'],
    };
  }
}

const MAX_SHOWN = 300;
const shortened = (text: string | null) => text?.slice(0, MAX_SHOWN).toWellFormed() ?? null;

/** An attempt's ending named its run by the key. */
function migrateEnding(entry: unknown): unknown {
  const { run, ...ending } = (entry ?? {}) as Fields;
  if (typeof ending['fileName'] !== 'string') return entry;
  if (typeof run !== 'string' || run === '') return { ...ending, shown: null };
  const { file, runId } = runOf(run);
  return { ...ending, shown: { file: shortened(file), runId: shortened(runId) } };
}

const ENDINGS = 'print-endings.json';

export function migrateEndings(files: SideFiles): SideFiles {
  const file = files[ENDINGS] as Fields | null | undefined;
  if (!Array.isArray(file?.['endings'])) return files;
  return { ...files, [ENDINGS]: { ...file, endings: file['endings'].map(migrateEnding) } };
}
