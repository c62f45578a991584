/** The filament sheet. A filament's material cannot be edited once it is known. */
import { fileMessage } from '../../contract/file-issues.ts';
import { filamentFields, MaterialName, NO_MATERIAL } from '../../domain/filaments/schema.ts';
import type { Filament } from '../../domain/model.ts';
import { planEdit } from './plan-edit.ts';
import { HEX_LIST, normaliseProduct, VARIANT_COLUMNS, withColourName } from './product-row.ts';
import { columnsFor, type RowIssue, inIdOrder, type RowPlan, type Sheet } from './sheet.ts';
import { weightQuestion } from './weight-question.ts';

/** The Spools and Created columns are export-only. */
export const filamentSheet: Sheet = {
  table: 'filaments',
  columns: columnsFor(filamentFields, { moreHexes: HEX_LIST }),
  importColumns: VARIANT_COLUMNS,
  expander: () => (given) => ({ records: [normaliseProduct(given)] }),
  requiredColumns: [['id'], ['material', 'colour']],
  records: ({ filaments }) => inIdOrder(filaments),
  // A retired filament may duplicate an active one, but it must be created and retired first.
  isFirst: ({ retired }) => retired === true,
  plan(given, { filaments }): RowPlan {
    const { id, material, retired, netMg } = given as Partial<Filament>;
    const filament = id === undefined ? undefined : filaments.get(id);
    const asked = netMg && netMg !== filament?.netMg ? weightQuestion(netMg) : undefined;
    const question = asked && { ...asked, field: 'netMg' };
    if (filament === undefined) {
      const after = (id: string) => (retired === true ? [{ type: 'filament.retire', id } as const] : []);
      return { issues: [], question, create: { ...withColourName(given), type: 'filament.create' }, after };
    }
    const isFixed = filament.material !== NO_MATERIAL;
    const edit = planEdit('filament.edit', isFixed ? { ...given, material: undefined } : given, filament);
    const issues: RowIssue[] = [...edit.issues];
    if (isFixed && material !== undefined && MaterialName.safeParse(material).data !== filament.material)
      issues.push({
        field: 'material',
        ...fileMessage('materialImmutable', { material: filament.material }),
      });
    return {
      issues,
      question,
      create: null,
      // Edit while the filament is retired, when its name cannot conflict.
      after: (id) => [
        ...(retired === true && !filament.retired ? [{ type: 'filament.retire', id } as const] : []),
        ...edit.commands,
        ...(retired === false && filament.retired ? [{ type: 'filament.restore', id } as const] : []),
      ],
    };
  },
};
