/**
 * Converts format 12's journals and ledgers. Spools keep their weights to the milligram, and one that has had a gap or an
 * estimate since its last weighing starts out marked.
 */
import { sumBy } from '../../lib/arrays.ts';
import { clamp } from '../../lib/numbers.ts';
import type { Fields, OldShop } from '../old-shop.ts';
import { doubtsOf, type Ledger, type Share } from './weight-doubts.ts';

/** Positions used to be epoch ms, and a print without a `span` still has its times for them. This is above all of those. */
const FIRST_POSITION = 1e13;
const SCALE_TOLERANCE_MG = 15_000;

type OldShare = Share & Readonly<{ fraction: number; byScale?: true }>;
type OldWeighing = { position: number; at: number; includes: OldShare[] };
type OldRow = OldWeighing & {
  kind: string;
  id: string;
  printer: string | null;
  mg: number;
  isRunning?: boolean;
  isVoid?: boolean;
  start?: number;
  latest?: number;
  report?: Readonly<{ isCount: boolean }>;
};
type OldLedger = { id: string; openingMg: number; openingWeighing: OldWeighing | null; rows: OldRow[] };
type OldJournal = { id: string; rows: OldRow[] };
type Amount = Readonly<{ spool: string; usedMg: number }>;
type Material = Amount & Readonly<{ weightMg: number; plannedMg: number; next: { plannedMg: number }[] }>;
type OldPrint = Readonly<{
  id: string;
  printer: string;
  endedAt: number | null;
  materials: Material[];
  usage?: Readonly<{ source: string }>[];
  reports?: Readonly<{ spools: Amount[] }>;
}>;

export function migrateBooks(shop: OldShop): void {
  const journals = shop.rows('journals') as OldJournal[];
  const ledgers = shop.rows('ledgers') as OldLedger[];
  const reporting = chooseMeters(shop, journals);
  const isCharged = (print: OldPrint) => print.endedAt === null && reporting.has(print.printer);
  const charged = new Set((shop.rows('prints') as OldPrint[]).filter(isCharged).map(({ id }) => id));
  const estimated = estimatedPrints(shop, ledgers);
  const convert = (ledger: OldLedger) => convertLedger(ledger, estimated, charged);
  const converted = new Map(ledgers.map((ledger) => [ledger.id, convert(ledger)]));
  for (const spool of shop.rows('spools')) {
    const ledger = converted.get(String(spool['id'])) ?? weighedLedger(spool);
    if (ledger) converted.set(ledger.id, ledger);
    spool['weightDoubts'] = ledger ? doubtsOf(ledger) : [];
  }
  shop.tables.set('ledgers', [...converted.values()]);
  shop.tables.set(
    'journals',
    journals.map((journal) => ({
      ...journal,
      rows: journal.rows.map((row) => convertRow(row, journal.rows.filter(isWeighing))),
    })),
  );
  shop.change('prints', (print) => convertPrint(print as OldPrint, charged), { containing: '"reports":' });
  const counters = shop.rows('counters').filter(({ id }) => id !== 'position' && id !== 'positionLead');
  const next = Number(shop.rows('counters').find(({ id }) => id === 'position')?.['next'] ?? 0);
  if (next > 0 || shop.rows('spools').length > 0)
    shop.tables.set('counters', [...counters, { id: 'position', next: Math.max(next, FIRST_POSITION) }]);
}

/** An unconnected printer whose client has been reporting is charged by its reports from now on. Returns their ids. */
function chooseMeters(shop: OldShop, journals: readonly OldJournal[]): Set<unknown> {
  const reporting = new Set(
    journals.flatMap(({ id, rows }) => (rows.some((row) => row.report?.isCount) ? id : [])),
  );
  const printers = shop
    .rows('printers')
    .filter((printer) => !printer['connection'] && reporting.has(String(printer['id'])));
  for (const printer of printers) printer['usageFrom'] = 'reports';
  return new Set(printers.map(({ id }) => id));
}

function estimatedPrints(shop: OldShop, ledgers: readonly OldLedger[]): Set<string> {
  const prints = new Map((shop.rows('prints') as OldPrint[]).map((print) => [print.id, print]));
  const runs = ledgers.flatMap(({ rows }) => rows.filter(({ kind }) => kind === 'run'));
  const archived = new Set(runs.map(({ id }) => id)).difference(prints);
  for (const print of archived.size > 0 ? (shop.archived('prints') as Iterable<OldPrint>) : [])
    if (archived.has(print.id)) prints.set(print.id, print);
  const isEstimate = ({ usage = [] }: OldPrint) =>
    usage.some(({ source }) => /^(estimated|unknown)$/.test(source));
  return new Set([...prints.values()].filter(isEstimate).map(({ id }) => id));
}

/** A spool that was weighed before there were ledgers needs one, so that earlier prints leave its weight alone. */
function weighedLedger({ id, weighedAt: at, remainingMg, spoolman }: Fields): Ledger | undefined {
  if (typeof at !== 'number') return undefined;
  const openingMg = Number(remainingMg) || 0 - (spoolman as Readonly<{ overdrawnMg: number }>).overdrawnMg;
  const openingWeighing = { position: at, at, includes: [] };
  return { id: String(id), openingMg, openingDoubts: [], openingWeighing, rows: [] };
}

/** A running print counts what it has reported as used, which had only come off its reservation. */
function convertPrint({ reports, ...print }: OldPrint, charged: ReadonlySet<string>): Fields {
  if (print.endedAt !== null) return print;
  const materials = print.materials.map((material) => {
    const { spool, weightMg, usedMg, plannedMg, next } = material;
    const reportedMg = reports?.spools.find((reported) => reported.spool === spool)?.usedMg ?? 0;
    const releasedMg = clamp(weightMg - usedMg - plannedMg - sumBy(next, 'plannedMg'), 0, reportedMg);
    return { ...material, usedMg: usedMg + releasedMg };
  });
  return { ...print, materials, usedMg: sumBy(materials, 'usedMg'), chargedByReports: charged.has(print.id) };
}

const isWeighing = ({ kind }: OldRow) => kind === 'weigh';

const toShares = (includes: readonly Share[]): Share[] => includes.map(({ print, mg }) => ({ print, mg }));

/** @param weighings a run began before the first of these that includes some of it */
function convertRow({ latest, report, ...row }: OldRow, weighings: readonly OldWeighing[]): Fields {
  if (row.kind === 'weigh') return { ...row, includes: toShares(row.includes) };
  if (row.kind === 'gap') return { ...row, from: row.position };
  if (row.kind !== 'run') return row;
  const inside = weighings.find(({ includes }) => includes.some(({ print }) => print === row.id));
  // A weighing that has no share in a running print includes none of it.
  const last = row.isRunning ? (weighings.at(-1)?.position ?? 0) : 0;
  return { ...row, from: inside ? inside.position - 0.25 : Math.max(row.position, last) };
}

/** Adds up a ledger by the old rules, and stores in each weighing what they found it to include. */
function convertLedger(
  ledger: OldLedger,
  estimated: ReadonlySet<string>,
  charged: ReadonlySet<string>,
): Ledger {
  const wholeMg = (id: string) =>
    sumBy(
      ledger.rows.filter((row) => row.id === id && ['run', 'use'].includes(row.kind)),
      'mg',
    );
  const opening = ledger.openingWeighing && {
    ...ledger.openingWeighing,
    includes: ledger.openingWeighing.includes.map((share) => ({ ...share, mg: leastMg(share, wholeMg) })),
  };
  let balanceMg = ledger.openingMg;
  let weighing = opening;
  const rows = ledger.rows.map((row): OldRow => {
    if (row.kind === 'weigh' && !row.isVoid) {
      const includes = resolveShares(row.includes, weighing?.includes ?? [], balanceMg - row.mg, wholeMg);
      balanceMg = row.mg;
      return (weighing = { ...row, includes });
    }
    if (row.kind !== 'run' && row.kind !== 'use') return row;
    const isBefore =
      row.kind === 'run' && !row.isRunning && row.position <= (weighing?.position ?? -Infinity);
    const includedMg = weighing?.includes.find(({ print }) => print === row.id)?.mg ?? 0;
    const mg = isBefore ? 0 : includedMg > 0 ? Math.max(0, row.mg - includedMg) : row.mg;
    balanceMg -= mg;
    if (row.kind === 'use') return { ...row, mg };
    // Without a share, today's rules would ask the clock.
    const isShared = (share: OldShare) => share.print === row.id;
    const wasInside =
      ledger.rows.some((candidate) => isWeighing(candidate) && candidate.includes.some(isShared)) ||
      opening?.includes.some(isShared);
    if (wasInside && !isBefore && weighing && !weighing.includes.some(isShared))
      weighing.includes.push({ print: row.id, mg: 0, fraction: 0 });
    const { isRunning, ...use } = row;
    // Its reports have been deducted, and will stay so.
    if (charged.has(row.id)) return { ...use, kind: 'use', mg, position: FIRST_POSITION - 1 };
    return { ...row, ...(estimated.has(row.id) && { doubt: 'estimated' }) };
  });
  const weighings = [...(opening ? [opening] : []), ...rows.filter(isWeighing)];
  return {
    ...ledger,
    openingDoubts: [],
    openingWeighing: opening && { ...opening, includes: toShares(opening.includes) },
    rows: rows.map((row) => convertRow(row, weighings)) as unknown as Ledger['rows'],
  };
}

const leastMg = ({ print, mg, fraction }: OldShare, wholeMg: (id: string) => number) =>
  Math.max(mg, Math.round(fraction * wholeMg(print)));

/** @param lostMg how much lighter the weighing found its spool than the rows before it explain */
function resolveShares(
  shares: readonly OldShare[],
  previous: readonly OldShare[],
  lostMg: number,
  wholeMg: (id: string) => number,
): OldShare[] {
  const bounds = shares.map((share) => {
    const earlierMg = previous.find(({ print }) => print === share.print)?.mg ?? 0;
    const mg = Math.max(leastMg(share, wholeMg), earlierMg + Math.min(0, lostMg));
    const roomMg = share.byScale ? Math.max(0, wholeMg(share.print) - mg) : 0;
    return { share, mg, newMg: mg - earlierMg, roomMg };
  });
  let leftMg = lostMg - sumBy(bounds, 'newMg');
  if (leftMg > sumBy(bounds, 'roomMg') + SCALE_TOLERANCE_MG) leftMg = 0;
  return bounds.map(({ share, mg, roomMg }) => {
    const moreMg = clamp(leftMg, 0, roomMg);
    leftMg -= moreMg;
    return { ...share, mg: mg + moreMg };
  });
}
