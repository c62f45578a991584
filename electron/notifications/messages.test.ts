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
