import { expect, it } from 'vitest';
import { MINUTE_MS } from '../../lib/time.ts';
import { fileJob } from '../testing/connected.ts';
import { automaticShop, dispatch } from '../testing/dispatch.ts';
import { ejectingSince, timeLeftMs } from './duration.ts';

it('adds the ejection to the time left, and counts only the ejection after the last layer', () => {
  const shop = automaticShop('P1').do(fileJob('A'), {
    type: 'printer.edit',
    id: 'P1',
    selfClearing: true,
    clears: 'plate',
    ejectSnippet: 'G4 S1200',
  });
  const printer = shop.do(dispatch(shop, 'A')).printer('P1');
  const print = shop.prints.get(printer.print)!;
  expect(ejectingSince(print)).toBeNull();
  expect(timeLeftMs(printer, print, MINUTE_MS, 0)).toBe(21 * MINUTE_MS);

  const ejecting = { ...print, reading: { track: { madeAt: 0 } } } as typeof print;
  expect(timeLeftMs(printer, ejecting, MINUTE_MS, 5 * MINUTE_MS)).toBe(15 * MINUTE_MS);
  expect(timeLeftMs(printer, ejecting, MINUTE_MS, 30 * MINUTE_MS)).toBe(0);
});
