import { describe, expect, it } from 'vitest';
import { Tables } from '../domain/state/tables.ts';
import { DryRun } from './dry-run.ts';

describe('DryRun', () => {
  it('keeps the resulting records but no activity', () => {
    const dryRun = new DryRun(new Tables());
    expect(dryRun.try({ type: 'printer.create', id: 'p1', maker: 'Prusa', model: 'MK4' }).ok).toBe(true);
    expect(dryRun.shop.printers.has('p1')).toBe(true);
    expect(dryRun.shop.archive.activity.length).toBe(0);
  });
});
