/** The collections of `/api/v2` and record lookup. */
import { liveOrArchived } from '#shared/domain/state/archives.ts';
import { presentPrint } from '#shared/contract/journal.ts';
import { formatSnippetWarning } from '#shared/contract/snippet-warning.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import type { KindName } from '#shared/contract/v2.ts';
import type { Kind } from '#shared/domain/results.ts';
import type { Activity, Entities, State } from '#shared/domain/model.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { refundedCentsOf } from '#shared/domain/orders/schema.ts';
import { entryOf, findPart } from '#shared/domain/parts/plates.ts';
import { Draft } from '#shared/domain/state/draft.ts';
import { byFile } from '#shared/domain/state/keys.ts';
import { isDue } from '#shared/domain/maintenance/due.ts';
import { getPrinterState } from '#shared/domain/printers/state.ts';
import { getSpoolState } from '#shared/domain/spools/warning.ts';
import { isScaled, type Part } from '#shared/domain/parts/schema.ts';
import { isModel } from '#shared/domain/files/schema.ts';

/** The record type of each collection. */
export type Records = Pick<Entities, Exclude<KindName, 'activity'>> & Readonly<{ activity: Activity }>;

/** Maps a command's entity kind to its path segment. */
export const PATH_OF = {
  filament: 'filaments',
  spool: 'spools',
  printer: 'printers',
  task: 'tasks',
  job: 'jobs',
  print: 'prints',
  file: 'files',
  order: 'orders',
  product: 'products',
  part: 'parts',
  activity: 'activity',
} as const satisfies Record<Exclude<Kind, 'user' | 'token' | 'secret' | 'store' | 'channel'>, KindName>;

/** The inverse of `PATH_OF`. */
export const KIND_OF = Object.fromEntries(Object.entries(PATH_OF).map(([kind, path]) => [path, kind])) as {
  readonly [P in KindName]: Kind;
};

/** A printer's `displayState`. */
export function printerDisplayState(printer: Records['printers']) {
  const state = getPrinterState(printer);
  return state === 'free' ? 'idle' : state;
}

/** Adds the `part` of each plate. If submitters have sent the same contents as the shop, that is the shop's. */
export function presentFile(shop: State, file: Records['files']) {
  // A model's file means the part as drawn.
  const isOtherScale = (part: Part) => isModel(file) && isScaled(part);
  const all = new Draft(shop).find('parts', byFile(file.id)).filter((part) => !isOtherScale(part));
  const shops = all.filter(({ submittedBy }) => submittedBy === null);
  const parts = shops.length > 0 ? shops : all;
  const partOf = (plateIndex: number) =>
    parts.find((part) => entryOf(part, { fileId: file.id, plateIndex }))?.id ?? null;
  const plates = file.plates.map((plate) => ({ ...plate, part: partOf(plate.index) }));
  return { ...file, plates, part: parts.length === 1 ? (parts[0]?.id ?? null) : null };
}

export const presentOrder = (order: Records['orders']) => ({
  ...order,
  refundedCents: refundedCentsOf(order),
});

/** Adds the fields that the API computes to a record of this kind. */
export function present(shop: State, kind: KindName, record: object): object {
  if (kind === 'tasks') {
    const task = record as Records['tasks'];
    return { ...task, due: isDue(task, shop.printers.get(task.printer), Date.now()) };
  }
  if (kind === 'orders') return presentOrder(record as Records['orders']);
  if (kind === 'jobs') return viewJob(shop, record as Records['jobs']);
  if (kind === 'prints') return presentPrint(shop, record as Records['prints']);
  if (kind === 'files') return presentFile(shop, record as Records['files']);
  if (kind === 'printers') {
    const printer = record as Records['printers'];
    return {
      ...printer,
      connection: printer.connection && { ...printer.connection, commands: undefined },
      displayState: printerDisplayState(printer),
      ejectSnippetWarning: formatSnippetWarning(ENGLISH, printer),
    };
  }
  return kind === 'spools' ? { ...record, displayState: getSpoolState(record as Records['spools']) } : record;
}

/** Returns a record as the API presents it. Also searches the archive, and follows a merged part. */
export function findRecord(shop: State, kind: KindName, id: string): object | undefined {
  switch (kind) {
    case 'parts':
      return findPart(shop, id);
    case 'activity':
      return shop.archive.activity.get(id);
    default: {
      const record = liveOrArchived(shop, kind, id);
      return record && present(shop, kind, record);
    }
  }
}

/** Returns the record's URL path. */
export const locationOf = (kind: KindName, id: string) => `/api/v2/${kind}/${encodeURIComponent(id)}`;
