/** A queue of six jobs, and steps for the tests that reorder it. */
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import type { E2eContext } from './e2e-fixture.ts';
import { button, goTo } from './pages.ts';

const job = (id: string, more: object = {}) => ({
  ...({ type: 'job.create', id, file: `${id}.gcode`, material: 'PLA', weightMg: 1_000 } as const),
  ...more,
});

export const QUEUE: readonly CommandInput[] = [
  {
    type: 'spool.create',
    id: 'S-1',
    filament: { product: { maker: 'Prusament', material: 'PLA', colour: 'Galaxy Black', hex: '#2a2a2e' } },
    totalMg: 1_000_000,
    remainingMg: 1_000_000,
  },
  { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S' },
  { type: 'spool.move', id: 'S-1', printer: 'MK4S-1', slot: 1 },
  job('J-HIGH', { priority: 1 }),
  ...['J-A', 'J-B', 'J-C', 'J-D'].map((id) => job(id)),
  job('J-HELD', { priority: -1 }),
  { type: 'job.hold', id: 'J-HELD', held: true },
];

/** Opens Jobs, sorted by position even if an earlier test chose another order. */
export async function openQueue({ ui }: E2eContext, number: number): Promise<Page> {
  const page = await ui.open(number);
  await goTo(page, 'Jobs');
  await button(page.getByRole('table', { name: 'Queued jobs' }), 'No.').click();
  return page;
}

export const handleOf = (page: Page, id: string) => button(page.getByRole('main'), `Move ${id}.gcode`);

/** Waits until the jobs are in that order. */
export async function expectOrder(page: Page, expected: string): Promise<void> {
  const order = async () => {
    const names = await handlesIn(page).evaluateAll((all) =>
      all.map((element) => element.getAttribute('aria-label')),
    );
    return names.map((name) => (name ?? '').replace(/^Move J-|\.gcode$/g, '')).join(' ');
  };
  await expect.poll(order).toBe(expected);
}
export const handlesIn = (page: Page) => page.getByRole('main').getByRole('button', { name: /^Move J-/ });
