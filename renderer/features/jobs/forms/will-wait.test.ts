import { expect, it } from 'vitest';
import { printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { waitsForStock } from './will-wait.ts';
import type { CommandInput } from '#shared/domain/commands.ts';

it('says that a job will wait only if the plan would make it wait', () => {
  const petg = {
    type: 'printer.setFilament',
    id: 'P1',
    filament: { material: 'PETG', colour: 'Red' },
  } as const;
  const waits = (...commands: CommandInput[]) =>
    waitsForStock(new ShopFixture().do(printer('P1'), ...commands), 'PETG', null);
  expect([waits(), waits(spool('Pla')), waits(spool('Pla'), petg)]).toEqual([false, true, false]);
});
