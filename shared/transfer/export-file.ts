/** An export's file name, media type and contents. */
import { exportFileName, type ExportTarget } from '../contract/import-export.ts';
import type { State } from '../domain/model.ts';
import { exportShop } from './export.ts';
import { writeOrders } from './orders/export.ts';
import { writePrints } from './prints-csv.ts';
import { writeActivity } from './sheets/activity.ts';
import { SHEETS } from './sheets/index.ts';
import { writeSheet } from './sheets/write.ts';

export type ExportedFile = Readonly<{
  name: string;
  /** Media type without a charset. The encoding is always UTF-8. */
  type: string;
  parts: Iterable<string>;
}>;

/** @param state must not change until the last part has been read */
export function exportFile(kind: ExportTarget | 'activity', state: State): ExportedFile {
  const name = exportFileName(kind);
  if (kind === 'everything') return { name, type: 'application/json', parts: exportShop(state) };
  if (kind === 'orders') return { name, type: 'text/csv', parts: writeOrders(state) };
  if (typeof kind === 'object') {
    const parts = 'order' in kind ? writeOrders(state, kind.order) : writePrints(state, kind.prints);
    return { name, type: 'text/csv', parts };
  }
  if (kind === 'prints') return { name, type: 'text/csv', parts: writePrints(state) };
  const parts =
    kind === 'activity'
      ? writeActivity(state)
      : writeSheet(SHEETS[kind], state, { includeArchived: true, withBom: true });
  return { name, type: 'text/csv', parts };
}
