import { expect, it } from 'vitest';
import { apply } from '../domain/apply.ts';
import { CommandSchema } from '../domain/commands.ts';
import { sampleShop } from './shop.ts';
import { Tables } from '../domain/state/tables.ts';
import { metaOf } from '../domain/testing/meta.ts';

function fill(shop: Tables) {
  return sampleShop().map((command, n) => {
    const { answer, changes } = apply(shop, command, metaOf(n + 1));
    shop.commit(changes);
    return answer;
  });
}

it('fills an empty shop without any refusal', () => {
  const shop = new Tables();
  expect(fill(shop).filter((answer) => !answer.ok)).toEqual([]);
  expect(shop.printers.size).toBe(8);
  expect(shop.filaments.size).toBe(12);
  expect(shop.spools.size).toBe(40);
  expect(shop.jobs.size).toBe(60);
});

it('has jobs in every state and spools that are nearly empty', () => {
  const shop = new Tables();
  fill(shop);
  const states = new Set([...shop.jobs.values()].map((job) => job.status));
  expect(states).toEqual(new Set(['Queued', 'Running', 'Done', 'Cancelled']));
  const low = [...shop.spools.values()].filter((spool) => spool.remainingMg < spool.totalMg / 20);
  expect(low.length).toBeGreaterThan(3);
});

it('consists of validated commands', () => {
  for (const command of sampleShop()) expect(CommandSchema.parse(command)).toEqual(command);
});

it('adds nothing when applied a second time', () => {
  const shop = new Tables();
  fill(shop);
  const before = [
    shop.printers.size,
    shop.filaments.size,
    shop.spools.size,
    shop.jobs.size,
    shop.prints.size,
  ];
  fill(shop);
  expect([
    shop.printers.size,
    shop.filaments.size,
    shop.spools.size,
    shop.jobs.size,
    shop.prints.size,
  ]).toEqual(before);
});
