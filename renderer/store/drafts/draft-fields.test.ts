import { beforeEach, describe, expect, it } from 'vitest';
import { openDialog, useUiStore } from '../ui-store.ts';
import { clearDraftFields, saveDraftFields, withDraftFields } from './draft-fields.ts';

const initial = { label: '', uses: '1' };
const draftValues = () => useUiStore.getState().draft?.values;

describe('draft fields', () => {
  beforeEach(() => openDialog({ form: 'shop.invite' }));

  it('stores only the fields that differ from their initial values', () => {
    saveDraftFields(initial, { label: 'Cellar' });
    saveDraftFields(initial, { uses: '5' });
    expect(draftValues()).toEqual({ label: 'Cellar', uses: '5' });
    saveDraftFields(initial, { uses: '1' });
    expect(draftValues()).toEqual({ label: 'Cellar' });
    clearDraftFields();
    expect(draftValues()).toEqual({});
  });

  it('stores a field that was cleared', () => {
    saveDraftFields({ name: 'Office' }, { name: '' });
    expect(draftValues()).toEqual({ name: '' });
    expect(withDraftFields({ name: 'Office' }, draftValues())).toEqual({ name: '' });
  });

  it('restores only fields that exist', () => {
    expect(withDraftFields(initial, { uses: 'any', gone: 'x' })).toEqual({ label: '', uses: 'any' });
    expect(withDraftFields(initial)).toEqual(initial);
  });
});
