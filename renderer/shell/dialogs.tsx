/** Combines the features' dialogs, and renders the open one. */
import type { FunctionComponent } from 'react';
import { z } from 'zod';
import type { DialogDefinition } from '../components/define-dialog.tsx';
import { ACCESS_DIALOGS } from '../features/access/dialogs.tsx';
import { BUYING_DIALOGS } from '../features/buying/dialogs.tsx';
import { DISPATCH_DIALOGS } from '../features/dispatch/dialogs.tsx';
import { EJECTION_DIALOGS } from '../features/ejection/dialogs.tsx';
import { FILAMENT_DIALOGS } from '../features/filament/dialogs.tsx';
import { FILE_DIALOGS } from '../features/files/dialogs.tsx';
import { IMPORT_DIALOGS } from '../features/imports/dialogs.tsx';
import { JOB_DIALOGS } from '../features/jobs/dialogs.tsx';
import { LABEL_DIALOGS } from '../features/labels/dialogs.tsx';
import { MAINTENANCE_DIALOGS } from '../features/maintenance/dialogs.tsx';
import { ONBOARDING_DIALOGS } from '../features/onboarding/dialogs.tsx';
import { ORDER_DIALOGS } from '../features/orders/dialogs.tsx';
import { PACKING_DIALOGS } from '../features/packing/dialogs.tsx';
import { PRINTER_DIALOGS } from '../features/printers/dialogs.tsx';
import { PRINT_DIALOGS } from '../features/prints/dialogs.tsx';
import { STOCK_DIALOGS } from '../features/stock/dialogs.tsx';
import { PRODUCT_DIALOGS } from '../features/products/dialogs.tsx';
import { RECOVERY_DIALOGS } from '../features/recovery/dialogs.tsx';
import { REPORT_DIALOGS } from '../features/reports/dialogs.tsx';
import { SHOP_DIALOGS } from '../features/shop/dialogs.tsx';
import { TASK_DIALOGS } from '../features/today/dialogs.tsx';
import { useReplica } from '../store/replica/replica-store.ts';
import { type OpenDialog, useUiStore } from '../store/ui-store.ts';

const DIALOGS = {
  ...ACCESS_DIALOGS,
  ...BUYING_DIALOGS,
  ...DISPATCH_DIALOGS,
  ...EJECTION_DIALOGS,
  ...FILAMENT_DIALOGS,
  ...FILE_DIALOGS,
  ...IMPORT_DIALOGS,
  ...JOB_DIALOGS,
  ...LABEL_DIALOGS,
  ...MAINTENANCE_DIALOGS,
  ...ONBOARDING_DIALOGS,
  ...ORDER_DIALOGS,
  ...PACKING_DIALOGS,
  ...PRINTER_DIALOGS,
  ...PRINT_DIALOGS,
  ...PRODUCT_DIALOGS,
  ...STOCK_DIALOGS,
  ...RECOVERY_DIALOGS,
  ...REPORT_DIALOGS,
  ...SHOP_DIALOGS,
  ...TASK_DIALOGS,
};

declare module '../store/ui-store.ts' {
  interface DialogRegistry {
    dialogs: typeof DIALOGS;
  }
}

/** Validates a stored dialog: a known form with its parameters. */
export const DialogSchema = z.union(
  Object.entries(DIALOGS).map(([form, { params }]) => z.object({ form: z.literal(form), ...params })),
) as z.ZodType<OpenDialog>;

/** Renders the open dialog, if any. After a reload, record forms wait for the records to load. */
export function Dialogs() {
  const open = useUiStore((ui) => ui.dialog);
  const draftId = useUiStore((ui) => ui.draftId);
  const loaded = useReplica(({ index }) => index !== null);
  if (open === null) return null;
  const { Component, needsRecords = true }: DialogDefinition = DIALOGS[open.form];
  // Each form is paired with its parameters, which TypeScript cannot correlate across the union.
  const Form = Component as FunctionComponent<OpenDialog>;
  return loaded || !needsRecords ? <Form key={`${draftId} ${JSON.stringify(open)}`} {...open} /> : null;
}
