/** CSV import and export helpers for tests. */
import type { ImportOptions, SheetName } from '../../contract/import-export.ts';
import { apply } from '../../domain/apply.ts';
import type { Command } from '../../domain/commands.ts';
import type { State } from '../../domain/model.ts';
import type { Tables } from '../../domain/state/tables.ts';
import { metaOf } from '../../domain/testing/meta.ts';
import { type ImportPlan, planSteps } from '../plan.ts';
import { SHEETS } from '../sheets/index.ts';
import { writeSheet } from '../sheets/write.ts';
import { tableRows } from '../table.ts';
import { drain } from '../../domain/steps.ts';

export const planCsv = (name: SheetName, csv: string, shop: State, options?: ImportOptions): ImportPlan =>
  drain(planSteps(SHEETS[name], tableRows(csv), shop, options));

export const csvOf = (name: SheetName, shop: State, includeArchived = false): string =>
  [...writeSheet(SHEETS[name], shop, { includeArchived })].join('');

/** Applies planned commands, throwing if one is refused. */
export function applyCommands(commands: readonly Command[], shop: Tables): void {
  for (const [n, command] of commands.entries()) {
    const { answer, changes, appends } = apply(shop, command, metaOf(10_000 + n));
    if (!answer.ok) throw new Error(`${JSON.stringify(command)}: ${JSON.stringify(answer.refusal)}`);
    shop.commit(changes, appends);
  }
}

/** Plans an import and applies it if there are no errors. */
export function importCsv(name: SheetName, csv: string, shop: Tables): ImportPlan {
  const plan = planCsv(name, csv, shop);
  applyCommands(plan.commands, shop);
  return plan;
}
