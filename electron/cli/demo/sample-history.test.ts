import { expect, it } from 'vitest';
import { apply } from '#shared/domain/apply.ts';
import { CommandSchema } from '#shared/domain/commands.ts';
import { worstSource } from '#shared/domain/prints/usage.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import { metaOf } from '#shared/domain/testing/meta.ts';
import { sampleHistory } from './sample-history.ts';
import { withPastOrders } from './past-orders.ts';

const events = withPastOrders(sampleHistory());

function replay() {
  const shop = new Tables();
  const refused = events.filter(({ command }, n) => {
    const { answer, changes } = apply(shop, CommandSchema.parse(command), metaOf(n + 1));
    shop.commit(changes);
    return !answer.ok;
  });
  return { shop, refused };
}

const { shop, refused } = replay();

it('contains no command that is refused', () => {
  expect(refused).toEqual([]);
  const states = [...shop.printers.values()].map(({ print, state }) => (print === null ? state : 'prints'));
  expect(states.toSorted()).toEqual(['plate', ...Array<string>(6).fill('prints'), 'ready']);
});

it('says how much filament each print used', () => {
  const ended = [...shop.prints.values()].filter(({ outcome }) => outcome !== 'running');
  expect(ended.filter(({ usage }) => worstSource(usage) === 'unknown').map(({ job }) => job)).toEqual([]);
});

it('is in chronological order', () => {
  const ago = events.map((event) => event.ago);
  expect(ago).toEqual(ago.toSorted((a, b) => b - a));
});
