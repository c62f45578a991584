import { describe, expect, it } from 'vitest';
import { Tables } from '../domain/tables.ts';
import { DryRun } from './rehearsal.ts';

describe("DryRun", () => {
  it("keeps the resulting records but no activity", () => {
    const dryRun = new DryRun(new Tables());
    expect(dryRun.try({ type: 'printer.create', id: 'p1', maker: 'Prusa', model: 'MK4' }).ok).toBe(true);
    expect(dryRun.shop.printers.has('p1')).toBe(true);
    expect(dryRun.shop.archive.activity.length).toBe(0);
  });
});
