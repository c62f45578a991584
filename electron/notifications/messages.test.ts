import { expect, it } from 'vitest';
import { EVENT_TYPES } from '#shared/domain/notifications/schema.ts';
import { toMessage } from './messages.ts';

it.each(EVENT_TYPES)('has words for %s', (type) => {
  for (const language of ['en', 'de'] as const) {
    const { text } = toMessage({ id: 'evt_1', at: 0, type, data: {} }, 'Berlin', language);
    expect(text).not.toMatch(/messages\.|\{\{/);
  }
});
