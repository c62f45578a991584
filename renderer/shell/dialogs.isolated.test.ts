import { expect, expectTypeOf, it } from 'vitest';
import type { OpenDialog } from '../store/ui-store.ts';
import { DialogSchema } from './dialogs.tsx';

it.each<OpenDialog>([
  { form: 'import' },
  { form: 'spool.edit', id: 'S-1' },
  { form: 'spools.move', ids: ['S-1'] },
  { form: 'job.start', id: 'J-1', printer: 'P-1' },
  { form: 'job.reject', id: 'J-1', finished: { name: 'a.gcode', goodParts: 2 } },
])('accepts the stored dialog %j', (dialog) => expect(DialogSchema.parse(dialog)).toEqual(dialog));

it.each([
  null,
  { form: 'nothing', id: 'S-1' },
  { form: 'spool.edit' },
  { form: 'job.start', id: 'J-1' },
  { form: 'spool.load', printer: 'P-1', slot: '1' },
])('rejects the stored dialog %j', (dialog) => expect(DialogSchema.safeParse(dialog).success).toBe(false));

it('derives the type of a dialog from its parameters', () => {
  expectTypeOf<Extract<OpenDialog, { form: 'job.start' }>>().toEqualTypeOf<
    Readonly<{ form: 'job.start'; id: string; printer: string }>
  >();
});
