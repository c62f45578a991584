/**
 * Plans the commands that make a spool match its row. The filament is given by id, or by maker, material and
 * colour. The filament cannot be changed. A retired spool's printer and slot are ignored, so
 * users can set `Retired` without clearing other cells.
 */
import { activeFilamentsNamed, findProduct } from '../../domain/filaments/products.ts';
import { MaterialName, Product } from '../../domain/filaments/schema.ts';
import type { Filament, Spool, State } from '../../domain/model.ts';
import { sameText } from '../../domain/text.ts';
import { fileMessage } from '../../contract/file-issues.ts';
import { productName } from '../../contract/refusal-messages.ts';
import { planEdit } from './plan-edit.ts';
import { type ProductRow, withColourName } from './product-row.ts';
import type { UnvalidatedCommand, Fields, RowIssue, RowPlan } from './sheet.ts';
import { isAsLabelled } from '../../domain/spools/schema.ts';
import { weightQuestion } from './weight-question.ts';

/** A spool, its product, and other ways to state how much is left. */
export type SpoolRow = Partial<Spool> &
  ProductRow &
  Readonly<{
    usedMg?: number;
    grossMg?: number;
    /** `remainingPercent` and `usedPercent` are in thousandths of a percent. */
    remainingPercent?: number;
    usedPercent?: number;
    spoolName?: string;
    /** A cell says that it is not known how much is left. */
    hasUnknown?: boolean;
  }>;

export function planSpool(given: Fields, shop: State): RowPlan {
  const row = given as SpoolRow;
  const spool = row.id === undefined ? undefined : shop.spools.get(row.id);
  return spool === undefined ? planNew(row, shop) : planExisting(row, spool, shop);
}

/** Checks that the row's description matches its filament id. */
function productIssues(
  { maker, material, colour, hex, diameterUm }: SpoolRow,
  filament: Filament,
): readonly RowIssue[] {
  const mismatch = (field: string): RowIssue => ({
    field,
    ...fileMessage('productMismatch', { filament: filament.id, product: productName(filament) }),
  });
  if (maker !== undefined && !sameText(maker, filament.maker)) return [mismatch('maker')];
  if (material !== undefined && MaterialName.safeParse(material).data !== filament.material)
    return [mismatch('material')];
  if (hex && filament.hex !== null && hex !== filament.hex) return [mismatch('hex')];
  if (diameterUm !== undefined && diameterUm !== filament.diameterUm) return [mismatch('diameterUm')];
  const isSameColour =
    colour === undefined || [filament.colour, filament.hex ?? ''].some((own) => sameText(colour, own));
  return isSameColour ? [] : [mismatch('colour')];
}

type Position = Readonly<{ printer: string | null; slot: number | null; location: string }>;

/** The spool's target position, or null if the row does not specify one. */
function targetPosition(row: SpoolRow, spool: Spool | null, issues: RowIssue[]): Position | null {
  const { printer = spool?.printer ?? null, slot = null } = row;
  if (row.retired === true) {
    const location = row.location ?? '';
    return location === '' || location === spool?.location ? null : { printer: null, slot: null, location };
  }
  if (row.printer === undefined && row.slot === undefined && row.location === undefined) return null;
  if (printer === null) {
    if (slot !== null) issues.push({ field: 'slot', ...fileMessage('slotNeedsPrinter') });
    return { printer, slot: null, location: row.location ?? spool?.location ?? '' };
  }
  if ((row.location ?? '') !== '')
    issues.push({ field: 'location', ...fileMessage('spoolLoaded', { printer }) });
  const defaultSlot = printer === spool?.printer ? spool.slot : 1;
  return { printer, slot: slot ?? defaultSlot, location: '' };
}

/** The filament left according to the row, or undefined if it does not say. */
function remainingOf(
  row: SpoolRow,
  totalMg: number | undefined,
  reelMg: number | null,
  issues: RowIssue[],
): number | undefined {
  const { remainingMg, grossMg, usedMg, remainingPercent, usedPercent } = row;
  if (remainingMg !== undefined) return remainingMg;
  if (grossMg !== undefined && reelMg !== null) return grossMg - reelMg;
  if (totalMg === undefined) return undefined;
  if (usedMg !== undefined) return Math.max(0, totalMg - usedMg);
  if (remainingPercent !== undefined) return Math.round((totalMg * remainingPercent) / 100_000);
  if (usedPercent !== undefined) return Math.max(0, totalMg - Math.round((totalMg * usedPercent) / 100_000));
  if (grossMg !== undefined) issues.push({ field: 'emptyReelMg', ...fileMessage('missing') });
  return undefined;
}

/** The product that a row without a filament id describes, and the shop's filament for it, if any. */
function describedProduct(row: SpoolRow, shop: State, issues: RowIssue[]) {
  const { maker, material, colour = row.spoolName, hex, moreHexes, article } = withColourName(row);
  const { diameterUm, densityMgPerCm3, nozzleC, bedC } = row;
  const product = {
    maker,
    material,
    colour,
    hex,
    moreHexes,
    article,
    diameterUm,
    densityMgPerCm3,
    nozzleC,
    bedC,
  };
  for (const field of ['material', 'colour'] as const)
    if (product[field] === undefined) issues.push({ field, ...fileMessage('missing') });
  const valid = Product.safeParse(product).data;
  if (valid === undefined) return { product };
  const sameName = activeFilamentsNamed(shop, valid);
  // Without a diameter, the row means the one that the shop has.
  const [only, other] = new Set(sameName.map((filament) => filament.diameterUm));
  product.diameterUm ??= (other === undefined ? only : undefined) ?? valid.diameterUm;
  return { product, filament: findProduct(sameName, { ...valid, diameterUm: product.diameterUm }) };
}

const USUAL_SPOOL_MG = 1_000_000;
/** A heavier "spool weight" is probably that of the filament. */
const MAX_REEL_MG = 450_000;

/** Many lists have no column for the full weight, so it is derived or, with a warning, assumed. */
function totalOf(
  row: SpoolRow,
  filament: Filament | undefined,
): Readonly<{ totalMg?: number; warning?: RowIssue }> {
  const { remainingMg, usedMg } = row;
  const sum = remainingMg === undefined || usedMg === undefined ? undefined : remainingMg + usedMg;
  const known = row.totalMg ?? sum ?? filament?.netMg ?? undefined;
  if (known !== undefined || row.filament !== undefined || (row.emptyReelMg ?? 0) > MAX_REEL_MG)
    return { totalMg: known };
  const totalMg = Math.max(USUAL_SPOOL_MG, remainingMg ?? 0);
  return {
    totalMg,
    warning: { field: 'totalMg', ...fileMessage('totalAssumed', { grams: totalMg / 1_000 }) },
  };
}

function planNew(row: SpoolRow, shop: State): RowPlan {
  const { retired = false, spoolName, note } = row;
  const existing = row.filament === undefined ? undefined : shop.filaments.get(row.filament);
  const issues: RowIssue[] = existing ? [...productIssues(row, existing)] : [];
  const described = row.filament === undefined ? describedProduct(row, shop, issues) : undefined;
  const filament = existing ?? described?.filament;
  const { totalMg, warning } = totalOf(row, filament);
  const remainingMg = remainingOf(row, totalMg, row.emptyReelMg ?? filament?.emptyReelMg ?? null, issues);
  const isTotalAssumed = warning !== undefined && row.remainingMg === undefined && row.grossMg === undefined;
  const isGuess = isTotalAssumed || (remainingMg === undefined && row.hasUnknown === true);
  const weightDoubts = isGuess ? ['imported'] : (row.weightDoubts ?? []);
  const position = targetPosition(row, null, issues);
  // Creating a spool needs an active filament. For a retired spool, restore its retired filament temporarily.
  const restoreTemporarily = retired && existing?.retired === true;
  const create: UnvalidatedCommand = {
    ...row,
    type: 'spool.create',
    filament: described ? { product: described.product } : { id: row.filament },
    totalMg,
    remainingMg: remainingMg ?? totalMg,
    weightDoubts: weightDoubts.length > 0 ? weightDoubts : undefined,
    note: [spoolName, note].filter(Boolean).join(': '),
    location: position?.location ?? row.location,
  };
  return {
    issues,
    warning,
    question: totalMg === undefined ? undefined : weightQuestion(totalMg, remainingMg),
    before: restoreTemporarily ? [{ type: 'filament.restore', id: existing.id }] : [],
    create,
    after: (id) => [
      ...(retired ? [{ type: 'spool.retire', id } as const] : []),
      ...(restoreTemporarily ? [{ type: 'filament.retire', id: existing.id } as const] : []),
    ],
    deferred: (id) =>
      position === null || position.printer === null ? [] : [{ ...position, type: 'spool.move', id }],
  };
}

function planExisting(row: SpoolRow, spool: Spool, { filaments }: State): RowPlan {
  const filament = filaments.get(spool.filament);
  const edit = planEdit('spool.edit', row, spool);
  const issues: RowIssue[] = [...edit.issues];
  if (row.filament !== undefined && row.filament !== spool.filament)
    issues.push({ field: 'filament', ...fileMessage('filamentImmutable', { filament: spool.filament }) });
  else if (filament !== undefined) issues.push(...productIssues(row, filament));
  const { retired, totalMg = spool.totalMg } = row;
  const reelMg = row.emptyReelMg ?? spool.emptyReelMg ?? filament?.emptyReelMg ?? null;
  const remainingMg = remainingOf(row, totalMg, reelMg, issues);
  const position = targetPosition(row, spool, issues);
  const moves =
    position !== null &&
    (position.printer !== spool.printer ||
      position.slot !== spool.slot ||
      position.location !== spool.location);
  // Unload all spools before loading any, so that they can swap slots. A printing spool can only change slots
  // within its printer, so it stays loaded until then.
  const unloadFirst =
    moves && (position.printer === null || (spool.printer !== null && spool.printingMg === 0));
  const editedMg = isAsLabelled(spool) ? totalMg : spool.remainingMg;
  const isWeighed = remainingMg !== undefined && remainingMg !== editedMg;
  const question = weightQuestion(totalMg, remainingMg ?? editedMg);
  return {
    issues,
    // Only what the row changes is asked about.
    question:
      totalMg !== spool.totalMg || (isWeighed && question?.field === 'remainingMg') ? question : undefined,
    create: null,
    after: (id) => {
      const commands: UnvalidatedCommand[] = [];
      if (retired === false && spool.retired) commands.push({ type: 'spool.restore', id });
      commands.push(...edit.commands);
      if (isWeighed) commands.push({ type: 'spool.weigh', id, remainingMg });
      if (unloadFirst) commands.push({ type: 'spool.move', id, location: position.location });
      if (retired === true && !spool.retired) commands.push({ type: 'spool.retire', id });
      return commands;
    },
    deferred: (id) => (moves && position.printer !== null ? [{ ...position, type: 'spool.move', id }] : []),
  };
}
