import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { routeHref, parseRoute, SCREENS, wallHref, parseWallRoute } from './route.ts';

it.each([
  ['', 'today', null],
  ['#/prints/estimated', 'prints', 'estimated'],
  ['#/jobs', 'jobs', null],
  ['#jobs', 'jobs', null],
  ['#/jobs/', 'jobs', null],
  ['#/printers/MK4S-1', 'printers', 'MK4S-1'],
  ['#/printers/%E0%A4%A', 'printers', '%E0%A4%A'],
  ['#/nothing/MK4S-1', 'today', null],
])('parses %s as %s, %s', (hash, screen, item) => {
  expect(parseRoute(hash)).toEqual({ screen, item });
});

it('round-trips any record id', async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom(...SCREENS),
      fc.string({ minLength: 1, unit: 'grapheme' }),
      (screen, item) => {
        expect(parseRoute(routeHref(screen, item))).toEqual({ screen, item });
      },
    ),
  );
});

it('resolves any hash to a screen', async () => {
  const rest = fc.oneof(fc.string({ unit: 'binary' }), fc.stringMatching(/^[%/#?.0-9a-f]{0,30}$/));
  await fc.assert(
    fc.property(fc.constantFrom('', '#', '#/', '#/join/', '#/wall/', '#/printers/'), rest, (prefix, text) => {
      expect(SCREENS).toContain(parseRoute(prefix + text).screen);
      parseWallRoute(prefix + text);
    }),
  );
});

it('round-trips wall routes with and without a group', async () => {
  expect(parseWallRoute('#/wall')).toBeNull();
  expect(parseWallRoute('#/printers/wall')).toBeUndefined();
  expect(parseWallRoute('#/wallet')).toBeUndefined();
  await fc.assert(
    fc.property(fc.option(fc.string({ unit: 'grapheme' })), (group) => {
      expect(parseWallRoute(wallHref(group))).toBe(group);
    }),
  );
});
