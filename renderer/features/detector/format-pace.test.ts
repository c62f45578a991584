import { expect, it } from 'vitest';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { formatPace } from './format-pace.ts';

const watching = (everySeconds: number) =>
  ({ stale: false, watch: { state: 'watching', detectorProblem: null, everySeconds } }) as const;
const REFUSED = { state: 'detector', detectorProblem: 'unauthorized', everySeconds: 30 } as const;

it('gives the pace of the print that waits longest', () => {
  expect(formatPace(ENGLISH, [watching(30), watching(50)])).toBe(
    'Checking 2 prints, each every 50 seconds. The checks cannot keep up with the usual 30 seconds.',
  );
});

it('says why nothing is checked, unless that is old news', () => {
  expect(formatPace(ENGLISH, [{ stale: false, watch: REFUSED }])).toContain('needs a valid token');
  expect(formatPace(ENGLISH, [{ stale: true, watch: REFUSED }])).toBe('No print is being checked now.');
});
