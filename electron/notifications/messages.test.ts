import { expect, it } from 'vitest';
import { EVENT_TYPES } from '#shared/domain/notifications/schema.ts';
import { toMessage } from './messages.ts';

it.each(EVENT_TYPES)('has words for %s', (type) => {
  for (const language of ['en', 'de'] as const) {
    const { text } = toMessage({ id: 'evt_1', at: 0, type, data: {} }, 'Berlin', language);
    expect(text).not.toMatch(/messages\.|\{\{/);
  }
});

it('does not pass off a print with an unanswered alarm as a good one', () => {
  const data = { printer: { id: 'P1', name: 'MK4' }, alarm: true } as const;
  const { text } = toMessage({ id: 'evt_1', at: 0, type: 'print.finished', data }, 'Berlin', 'en');
  expect(text).toMatch(/^MK4 finished .*\nIt may have failed, so check the parts\.$/);
});

it.each([
  [['Ann', 'Bob'], 'MK4 finished Tags (Ann and Bob).'],
  [['Ann', 'Bob', 'Cy', 'Di', 'Ed', 'Flo'], 'MK4 finished Tags (Ann, Bob, Cy and 3 more).'],
])('names the customers of a shared plate: %j', (customers, text) => {
  const job = { id: 'J', name: 'Tags', file: 'tags.gcode', customer: 'Bob', copies: 1, done: 1 };
  const data = { printer: { id: 'P1', name: 'MK4' }, job, customers };
  expect(toMessage({ id: 'evt_1', at: 0, type: 'print.finished', data }, 'Berlin', 'en').text).toBe(text);
});
