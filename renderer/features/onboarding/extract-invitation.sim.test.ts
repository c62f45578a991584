import { expect, it } from 'vitest';
import { startStopwatch } from '#shared/testing/stopwatch.ts';
import { extractInvitation } from './extract-invitation.ts';

it('searches a long text that is full of prefixes quickly', () => {
  const spentMs = startStopwatch();
  extractInvitation('pr1-'.repeat(25_000));
  expect(spentMs()).toBeLessThan(1_000);
});
