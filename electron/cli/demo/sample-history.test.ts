import { expect, it } from 'vitest';
import { apply } from '#shared/domain/apply.ts';
import { CommandSchema } from '#shared/domain/commands.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import { metaOf } from '#shared/domain/testing/meta.ts';
import { sampleHistory } from './sample-history.ts';
import { withPastOrders } from './past-orders.ts';

const events = withPastOrders(sampleHistory());

it('contains no command that is refused', () => {
  const shop = new Tables();
  const refused = events.filter(({ command }, n) => {
    const { answer, changes } = apply(shop, CommandSchema.parse(command), metaOf(n + 1));
    shop.commit(changes);
    return !answer.ok;
  });
  expect(refused).toEqual([]);
  const states = [...shop.printers.values()].map(({ print, state }) => (print === null ? state : 'prints'));
  expect(states.toSorted()).toEqual(['plate', ...Array<string>(6).fill('prints'), 'ready']);
});

it('is in chronological order', () => {
  const ago = events.map((event) => event.ago);
  expect(ago).toEqual(ago.toSorted((a, b) => b - a));
});
