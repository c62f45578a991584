import { expect, it } from 'vitest';
import { screenShows } from './screen-shows.ts';

it.each([
  ['jobs', 'job.create', true],
  ['printers', 'printer.edit', true],
  ['filament', 'spool.move', true],
  ['today', 'job.create', false],
  ['jobs', 'job.cancel', false],
  ['printers', 'printer.retire', false],
  // Only the message has the weight before, which shows up a mistyped one.
  ['filament', 'spool.weigh', false],
])('on %s, the result of %s is in view: %s', (screen, action, isShown) => {
  expect(screenShows(screen, action)).toBe(isShown);
});
