import { expect, it } from 'vitest';
import { createTranslator } from './translator.ts';
import { formatZonedTime, parseZonedTime } from './zoned-time.ts';

it.each([
  ['2029-07-04', 'America/Denver', '2029-07-05T05:59:59.999Z'],
  ['2029-01-04', 'Asia/Kolkata', '2029-01-04T18:29:59.999Z'],
  // The clocks change on these days, at midnight in Santiago.
  ['2026-03-29', 'Europe/Berlin', '2026-03-29T21:59:59.999Z'],
  ['2024-09-07', 'America/Santiago', '2024-09-08T03:59:59.999Z'],
  ['2029-07-04T14:30', 'America/Denver', '2029-07-04T20:30:00.000Z'],
  ['2029-07-04', 'Mars/Olympus', '2029-07-04T23:59:59.999Z'],
])('a deadline of %s in %s is %s', (text, zone, utc) => {
  expect(parseZonedTime(text, zone, 'end')).toBe(Date.parse(utc));
  expect(formatZonedTime(Date.parse(utc), zone, 'end')).toBe(text);
});

it('prefers an explicit offset to the zone', () => {
  expect(parseZonedTime('2029-07-04 14:30:05.123456-03:30', 'Asia/Tokyo')).toBe(
    Date.parse('2029-07-04T18:00:05.123Z'),
  );
});

it.each(['2029-02-29', '2029-13-01', '2029-01-00', '2029-01-01T24:00', 'soon'])('rejects %s', (text) => {
  expect(parseZonedTime(text, 'UTC')).toBeNull();
});

it('shows a deadline in the given zone, without a time if it is the end of a day', () => {
  const { deadline } = createTranslator({ language: 'en', locale: 'en-GB' });
  const at = Date.parse('2029-07-05T05:59:59.999Z');
  const hour = 3_600_000;
  expect(deadline(at, 'America/Denver')).toBe('4 Jul 2029');
  expect(deadline(at, 'America/Denver', at - hour)).toBe('4 Jul');
  expect(deadline(at + 1 - 9 * hour, 'America/Denver', at)).toBe('15:00');
});
