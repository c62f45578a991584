import { beforeEach, describe, expect, it } from 'vitest';
import { openDialog, useDesk } from './desk.ts';
import { forgetTyped, keepTyped, withTyped } from './typed.ts';

const atFirst = { label: '', uses: '1' };
const kept = () => useDesk.getState().draft?.values;

describe("draft fields", () => {
  beforeEach(() => openDialog({ form: 'shop.invite' }));

  it("stores only the fields that differ from their initial values", () => {
    keepTyped(atFirst, { label: 'Cellar' });
    keepTyped(atFirst, { uses: '5' });
    expect(kept()).toEqual({ label: 'Cellar', uses: '5' });
    keepTyped(atFirst, { uses: '1' });
    expect(kept()).toEqual({ label: 'Cellar' });
    forgetTyped();
    expect(kept()).toEqual({});
  });

  it("stores a field that was cleared", () => {
    keepTyped({ name: 'Office' }, { name: '' });
    expect(kept()).toEqual({ name: '' });
    expect(withTyped({ name: 'Office' }, kept())).toEqual({ name: '' });
  });

  it("restores only fields that exist", () => {
    expect(withTyped(atFirst, { uses: 'any', gone: 'x' })).toEqual({ label: '', uses: 'any' });
    expect(withTyped(atFirst)).toEqual(atFirst);
  });
});
