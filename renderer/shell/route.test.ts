import fc from 'fast-check';
import { expect, it } from 'vitest';
import { addressOf, routeOf, SCREENS, wallAddress, wallOf } from './route.ts';

it.each([
  ['', 'printers', null],
  ['#/jobs', 'jobs', null],
  ['#jobs', 'jobs', null],
  ['#/jobs/', 'jobs', null],
  ['#/printers/MK4S-1', 'printers', 'MK4S-1'],
  ['#/printers/%E0%A4%A', 'printers', '%E0%A4%A'],
  ['#/nothing/MK4S-1', 'printers', null],
])("parses %s as %s, %s", (hash, screen, item) => {
  expect(routeOf(hash)).toEqual({ screen, item });
});

it("round-trips any record id", () => {
  fc.assert(
    fc.property(
      fc.constantFrom(...SCREENS),
      fc.string({ minLength: 1, unit: 'grapheme' }),
      (screen, item) => {
        expect(routeOf(addressOf(screen, item))).toEqual({ screen, item });
      },
    ),
  );
});

it("resolves any hash to a screen", () => {
  const rest = fc.oneof(fc.string({ unit: 'binary' }), fc.stringMatching(/^[%/#?.0-9a-f]{0,30}$/));
  fc.assert(
    fc.property(fc.constantFrom('', '#', '#/', '#/join/', '#/wall/', '#/printers/'), rest, (begin, text) => {
      expect(SCREENS).toContain(routeOf(begin + text).screen);
      wallOf(begin + text);
    }),
  );
});

it("round-trips wall routes with and without a group", () => {
  expect(wallOf('#/wall')).toBeNull();
  expect(wallOf('#/printers/wall')).toBeUndefined();
  expect(wallOf('#/wallet')).toBeUndefined();
  fc.assert(
    fc.property(fc.option(fc.string({ unit: 'grapheme' })), (group) => {
      expect(wallOf(wallAddress(group))).toBe(group);
    }),
  );
});
