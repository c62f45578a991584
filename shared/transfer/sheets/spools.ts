/** The spools sheet. Its import logic is in `spool-plan.ts`. */
import { z } from 'zod';
import { fileMessage, zodIssueMessage } from '../../contract/file-issues.ts';
import { input } from '../../domain/fields.ts';
import { filamentFields } from '../../domain/filaments/schema.ts';
import { WeightDoubt } from '../../domain/journal/schema.ts';
import type { Shop, Spool } from '../../domain/model.ts';
import { Mg, Spools } from '../../domain/quantities.ts';
import { spoolFields } from '../../domain/spools/schema.ts';
import { fnv1a } from '../../domain/state/fnv.ts';
import { amount } from './codecs.ts';
import { HEX_LIST, normaliseProduct, VARIANT_COLUMNS } from './product-row.ts';
import {
  columnsFor,
  type Fields,
  inIdOrder,
  type RowExpander,
  type Sheet,
  withColumnsAfter,
} from './sheet.ts';
import { planSpool, type SpoolRow } from './spool-plan.ts';

const { maker, material, colour, hex, moreHexes, diameterUm, densityMgPerCm3, nozzleC, bedC, article } =
  filamentFields;

const columns = [
  ...withColumnsAfter(columnsFor(spoolFields), { filament: { maker, material, colour } }),
  ...columnsFor({ weightDoubts: input(z.array(WeightDoubt), { csv: ['Weight doubts'] }) }).map((column) => ({
    ...column,
    computed: true,
    isInitial: true,
  })),
];

const UNKNOWN = /^(?:\?+|n[/.]?a\.?|unknown|not weighed|tbd|unbekannt|k\. ?a\.)$/i;
/** Under Used, a dash or `none` is zero. As what is left, it could mean empty, full or unknown. */
const UNKNOWN_LEFT = new RegExp(`${UNKNOWN.source}|^(?:'?[-–—]+|none)$`, 'i');

/** Fields that a catalogue of filaments has, but hardly a list of what is on the shelf. */
const CATALOGUE_FIELDS = ['densityMgPerCm3', 'nozzleC', 'bedC'];

const importColumns = [
  ...columnsFor(
    {
      usedMg: input(Mg, { unit: 'mg', csv: ['Used (g)'] }),
      grossMg: input(Mg, { unit: 'mg', csv: ['Gross weight (g)'] }),
      remainingPercent: input(z.number(), { csv: ['Remaining (%)'] }),
      usedPercent: input(z.number(), { csv: ['Used (%)'] }),
      count: input(Spools, { csv: ['Quantity'] }),
      spoolName: input(z.string(), { csv: ['Spool name'] }),
      hex,
      moreHexes,
      diameterUm,
      densityMgPerCm3,
      nozzleC,
      bedC,
      article,
    },
    { moreHexes: HEX_LIST, remainingPercent: amount('percent'), usedPercent: amount('percent') },
  ),
  ...VARIANT_COLUMNS,
];

function rowOf(spool: Spool, { filaments }: Shop): Fields {
  const { maker = '', material = '', colour = '' } = filaments.get(spool.filament) ?? {};
  return { ...spool, maker, material, colour };
}

/** Turns a row into one record for each spool of its quantity. With an id, they are `A`, `A-2`, `A-3` and so on. */
function expander({ spools, filaments }: Shop): RowExpander {
  const occurrences = new Map<string, number>();

  /** SpoolManager's spools have names but no ids. A derived id lets a repeated import recognise them. */
  const deriveId = (row: SpoolRow): string => {
    const identity = JSON.stringify([
      row.spoolName,
      row.maker,
      row.material,
      row.colour,
      row.hex,
      row.diameterUm,
    ]);
    const occurrence = (occurrences.get(identity) ?? 0) + 1;
    occurrences.set(identity, occurrence);
    return `S-${(fnv1a(`${occurrence}${identity}`) >>> 0).toString(36).toUpperCase()}`;
  };

  return (given) => {
    const { count = 1, ...row } = normaliseProduct(given as SpoolRow & Readonly<{ count?: number }>);
    if (count === 0) return { records: [], warning: { field: 'count', ...fileMessage('noSpools') } };
    const [issue] = Spools.safeParse(count).error?.issues ?? [];
    if (issue !== undefined) return { records: [], error: { field: 'count', ...zodIssueMessage(issue) } };
    // A number beside a description is another program's filament id.
    if (row.material !== undefined && /^\d+$/.test(row.filament ?? '') && !filaments.has(row.filament))
      row.filament = undefined;
    const records = Array.from({ length: count }, (_, n): Fields => {
      if (row.id === undefined && row.spoolName === undefined) return row;
      const id = row.id === undefined ? deriveId(row) : n === 0 ? row.id : `${row.id}-${n + 1}`;
      // Named spools come from another program, whose weights are older than the shop's.
      const known = row.spoolName === undefined ? undefined : spools.get(id);
      return known === undefined ? { ...row, id } : { id, material: row.material };
    });
    return { records };
  };
}

/** The Reserved and Created columns are export-only. */
export const spoolSheet: Sheet = {
  table: 'spools',
  columns,
  importColumns,
  percentFields: { remainingMg: 'remainingPercent', usedMg: 'usedPercent' },
  unknownCells: {
    remainingMg: UNKNOWN_LEFT,
    remainingPercent: UNKNOWN_LEFT,
    grossMg: UNKNOWN_LEFT,
    usedMg: UNKNOWN,
    usedPercent: UNKNOWN,
  },
  requiredColumns: [
    ['id'],
    ['filament'],
    ['material', 'colour'],
    ['material', 'hex'],
    ['material', 'spoolName'],
  ],
  distinctiveColumns: ['remainingMg', 'usedMg', 'grossMg', 'remainingPercent', 'usedPercent', 'spoolName'],
  // Who lists a weight beside each colour is counting stock, unless it is headed as the size of the product.
  isSuggestedBy: (headers) =>
    headers.has('totalMg') &&
    !/full.spool/i.test(headers.get('totalMg') ?? '') &&
    !CATALOGUE_FIELDS.some((field) => headers.has(field)),
  records: ({ spools }) => inIdOrder(spools),
  rowOf: (spool, shop) => rowOf(spool as Spool, shop),
  linkedFields: ['printer', 'slot', 'location'],
  expander,
  plan: planSpool,
};
