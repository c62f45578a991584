/** Scans the source to ensure that every form persists its draft. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const RENDERER = new URL('../', import.meta.url);
const sources = readdirSync(RENDERER, { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => /\.tsx?$/.test(path) && !/\.test\.tsx?$|^test\//.test(path))
  .map((path) => ({ path, text: readFileSync(new URL(path, RENDERER), 'utf8') }));

/** Search boxes, filters and controls that apply immediately have nothing to submit. */
const EXEMPT = [
  'features/imports/column-mapping.tsx',
  'features/imports/file-drop.tsx',
  'features/imports/plan-view.tsx',
  'components/check-box.tsx',
  'components/search-box.tsx',
  'components/table-controls.tsx',
  'features/activity/activity-filters.tsx',
  'features/backups/restore-dialog.tsx',
  'features/filament/list/list-filters.tsx',
  'features/files/files-screen.tsx',
  'features/files/plate-quantity.tsx',
  'features/files/uploads/file-picker.tsx',
  'features/jobs/job-toolbar.tsx',
  'features/labels/print-labels.tsx',
  'features/models/slice-settings.tsx',
  'features/personalised/colours.tsx',
  'features/printers/printer-filters.tsx',
  'features/reports/profit-table.tsx',
  'features/reports/reports-screen.tsx',
  'features/settings/settings-controls.tsx',
  // One pasted address, saved on this computer even while the shop is read-only.
  'features/settings/update-settings.tsx',
  // The date of a deletion, which must not come back later.
  'features/personalised/order-files.tsx',
  // One choice from a list, with nothing typed.
  'features/detector/detector-settings.tsx',
  'features/access/token-dialog.tsx',
  'features/settings/shop-settings.tsx',
  // Ticks on a list that the store sends afresh each time.
  'features/stores/earlier-orders.tsx',
  // Ticks on today's orders, and amounts that apply at once.
  'features/packing/pack-orders.tsx',
  'features/packing/pick-list-sheet.tsx',
  'features/buying/purchase-actions.tsx',
  'features/models/scale.tsx',
  // They lead to keys and passwords, which are never stored.
  'features/access/add-class.tsx',
  'features/printers/connect/add-found-printers.tsx',
  // Commands for a printer as it is now, which must not come back later.
  'features/printers/controls/printer-controls.tsx',
  'features/printers/controls/skip-dialog.tsx',
];
/** Files with form fields, and the call that persists their input. */
const PERSISTED = {
  // Relies on react-hook-form, which only `useDraftForm` sets up.
  'components/forms/fields.tsx': /useFormContext/,
  'features/jobs/forms/start-form.tsx': /useFormContext/,
  'features/ejection/ejection-forms.tsx': /<CommandForm/,
  'features/mixed/bad-objects.tsx': /useFormContext/,
  'features/products/listings/listing-row.tsx': /useSetValues/,
  'features/products/variants/variant-fields.tsx': /useSetValues/,
  'features/products/options/part-ticks.tsx': /useController/,
  'features/orders/answers/question-rows.tsx': /useController/,
  'features/orders/form/value-fields.tsx': /useController/,
  'features/buying/product-parts.tsx': /useSetValues/,
  'features/dispatch/hours-field.tsx': /useController/,
  'features/printers/connect/kind-field.tsx': /useController/,
  'features/filament/forms/weigh-spools.tsx': /useWeighing/,
  'features/shop/members/add-workstation.tsx': /useDraftFields\(/,
  'features/shop/members/member-dialogs.tsx': /useDraftFields\(/,
  'features/onboarding/join-options.tsx': /onChange\(/,
  // A controlled component: its parent persists the text.
  'features/onboarding/inline-form.tsx': /onText/,
};

it('every input is in a form that persists its draft, or is exempt', () => {
  const withFields = sources.filter(({ text }) =>
    /<(?:input|select|textarea)\b|'textarea'|createElement\(\s*'(?:input|select)'/.test(text),
  );
  expect(withFields.map(({ path }) => path).sort()).toEqual([...EXEMPT, ...Object.keys(PERSISTED)].sort());
  for (const { path, text } of withFields)
    if (path in PERSISTED) expect(text, path).toMatch(PERSISTED[path as keyof typeof PERSISTED]);
});

it('no form that is persisted has a credential field', () => {
  const withCredentials = sources.filter(({ text }) => text.includes('<CredentialField'));
  expect(withCredentials).not.toEqual([]);
  for (const { path, text } of withCredentials) expect(text, path).not.toMatch(/CommandForm|useDraft/);
});

it('only useDraftForm, the forms for credentials and the confirmation of a control call useForm', () => {
  const filesMatching = (pattern: RegExp) =>
    sources.filter(({ text }) => pattern.test(text)).map(({ path }) => path);
  expect(filesMatching(/\buseForm\b/).sort()).toEqual([
    'components/forms/use-draft-form.ts',
    'features/access/access-form.tsx',
    'features/printers/connect/connection-form.ts',
    'features/printers/controls/numbers-dialog.tsx',
    'features/printers/live/confirm-action.tsx',
    'features/printers/power/plug-form.ts',
  ]);
  expect(readFileSync(new URL('components/forms/use-draft-form.ts', RENDERER), 'utf8')).toMatch(/useForm</);
});
