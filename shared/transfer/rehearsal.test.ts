import { describe, expect, it } from 'vitest';
import { Tables } from '../domain/tables.ts';
import { Rehearsal } from './rehearsal.ts';

describe("DryRun", () => {
  it("keeps the resulting records but no activity", () => {
    const rehearsal = new Rehearsal(new Tables());
    expect(rehearsal.try({ type: 'printer.create', id: 'p1', maker: 'Prusa', model: 'MK4' }).ok).toBe(true);
    expect(rehearsal.shop.printers.has('p1')).toBe(true);
    expect(rehearsal.shop.archive.activity.length).toBe(0);
  });
});
