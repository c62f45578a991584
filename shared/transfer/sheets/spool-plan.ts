/**
 * Plans the commands that make a spool match its row. The filament is given by id, or by maker, material and
 * colour. The filament and total weight cannot be changed. A retired spool's printer and slot are ignored, so
 * users can set `Retired` without clearing other cells.
 */
import { MaterialName } from '../../domain/filaments/schema.ts';
import type { Filament, Spool, State } from '../../domain/model.ts';
import { sameText } from '../../domain/text.ts';
import { fileMessage } from '../../contract/file-issues.ts';
import { productName } from '../../contract/refusal-messages.ts';
import { planEdit } from './plan-edit.ts';
import type { UnvalidatedCommand, Fields, RowIssue, RowPlan } from './sheet.ts';

/** A spool with its filament's maker, material and colour. */
export type SpoolRow = Spool & Pick<Filament, 'maker' | 'material' | 'colour'>;

type Given = Partial<SpoolRow>;

export function planSpool(given: Fields, shop: State): RowPlan {
  const row = given as Given;
  const spool = row.id === undefined ? undefined : shop.spools.get(row.id);
  return spool === undefined ? planNew(row, shop) : planExisting(row, spool, shop);
}

/** Checks that the row's maker, material and colour match its filament id. */
function productIssues({ maker, material, colour }: Given, filament: Filament): readonly RowIssue[] {
  const mismatch = (field: string): RowIssue => ({
    field,
    ...fileMessage('otherProduct', { filament: filament.id, product: productName(filament) }),
  });
  if (maker !== undefined && !sameText(maker, filament.maker)) return [mismatch('maker')];
  if (material !== undefined && MaterialName.safeParse(material).data !== filament.material)
    return [mismatch('material')];
  return colour !== undefined && !sameText(colour, filament.colour) ? [mismatch('colour')] : [];
}

type Position = Readonly<{ printer: string | null; slot: number | null; location: string }>;

/** The spool's target position, or null if the row does not specify one. */
function targetPosition(row: Given, spool: Spool | null, issues: RowIssue[]): Position | null {
  const { printer = spool?.printer ?? null, slot = null } = row;
  if (row.retired === true) {
    const location = row.location ?? '';
    return location === '' || location === spool?.location ? null : { printer: null, slot: null, location };
  }
  if (row.printer === undefined && row.slot === undefined && row.location === undefined) return null;
  if (printer === null) {
    if (slot !== null) issues.push({ field: 'slot', ...fileMessage('slotAlone') });
    return { printer, slot: null, location: row.location ?? spool?.location ?? '' };
  }
  if ((row.location ?? '') !== '')
    issues.push({ field: 'location', ...fileMessage('inPrinter', { printer }) });
  const defaultSlot = printer === spool?.printer ? spool.slot : 1;
  return { printer, slot: slot ?? defaultSlot, location: '' };
}

function weightIssues({ remainingMg }: Given, totalMg: number | undefined): readonly RowIssue[] {
  if (remainingMg === undefined || totalMg === undefined || remainingMg <= totalMg) return [];
  return [{ field: 'remainingMg', ...fileMessage('moreThanTotal') }];
}

function planNew(row: Given, { filaments }: State): RowPlan {
  const { maker, material, colour, retired = false } = row;
  const existing = row.filament === undefined ? undefined : filaments.get(row.filament);
  const totalMg = row.totalMg ?? existing?.netMg ?? undefined;
  const issues: RowIssue[] = [
    ...(existing ? productIssues(row, existing) : []),
    ...weightIssues(row, totalMg),
  ];
  if (row.filament === undefined)
    for (const field of ['material', 'colour'] as const)
      if (row[field] === undefined) issues.push({ field, ...fileMessage('missing') });
  const position = targetPosition(row, null, issues);
  // Creating a spool needs an active filament. For a retired spool, restore its retired filament temporarily.
  const restoreTemporarily = retired && existing?.retired === true;
  const create: UnvalidatedCommand = {
    ...row,
    type: 'spool.create',
    filament: row.filament === undefined ? { product: { maker, material, colour } } : { id: row.filament },
    totalMg,
    remainingMg: row.remainingMg ?? totalMg,
    location: position?.location ?? row.location,
  };
  return {
    issues,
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

function planExisting(row: Given, spool: Spool, { filaments }: State): RowPlan {
  const filament = filaments.get(spool.filament);
  const edit = planEdit('spool.edit', row, spool);
  const issues: RowIssue[] = [...edit.issues, ...weightIssues(row, spool.totalMg)];
  if (row.filament !== undefined && row.filament !== spool.filament)
    issues.push({ field: 'filament', ...fileMessage('filamentStays', { filament: spool.filament }) });
  else if (filament !== undefined) issues.push(...productIssues(row, filament));
  if (row.totalMg !== undefined && row.totalMg !== spool.totalMg)
    issues.push({ field: 'totalMg', ...fileMessage('totalStays') });
  const { remainingMg, retired } = row;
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
  return {
    issues,
    create: null,
    after: (id) => {
      const commands: UnvalidatedCommand[] = [];
      if (retired === false && spool.retired) commands.push({ type: 'spool.restore', id });
      commands.push(...edit.commands);
      if (remainingMg !== undefined && remainingMg !== spool.remainingMg)
        commands.push({ type: 'spool.weigh', id, remainingMg });
      if (unloadFirst) commands.push({ type: 'spool.move', id, location: position.location });
      if (retired === true && !spool.retired) commands.push({ type: 'spool.retire', id });
      return commands;
    },
    deferred: (id) => (moves && position.printer !== null ? [{ ...position, type: 'spool.move', id }] : []),
  };
}
