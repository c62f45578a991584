import { expect, it } from 'vitest';
import { withoutPrice, withoutPrices } from './surcharges.ts';

it.each([
  'Alex (+ $2.00)',
  'Alex (+$2)',
  'Alex (+2,00 €)',
  'Alex (£1.50)',
  'Alex [+ CHF 3.00]',
  'Alex <span class="hint">(+$2.00)</span>',
  'Alex (+490 Ft)',
  'Alex (+1\u00a0490\u00a0Ft)',
  'Alex (+10%)',
  'Alex (-10 %)',
  'Alex (+10,00 lei)',
  'Alex (+ R 20.00)',
  'Alex (+₹150)',
  'Alex (+49,- Kč)',
  'Alex (+5,00 лв.)',
  'Alex (+500円)',
  'Alex (+\u200f10.00 ₪)',
  'Alex (+2.00)',
  'Alex (+ 2,00 € inkl. MwSt.)',
  'Alex + $2.00',
  'Alex (+$2.00)  ',
  'Alex (+$.50)',
  'Alex (+2 Euro)',
  'Alex (+3,90 BGN)',
  'Alex（+500円）',
  'Alex (+$2.00 (incl. VAT))',
  'Alex (+3 × $2.00)',
  'Alex + 2,00 EUR',
])('takes the price off %s', (text) => expect(withoutPrice(text)).toBe('Alex'));

it.each([
  'Alex (+1)',
  'Tips ($5)',
  'Class (DEC 2031)',
  'Class (4)',
  'R2-D2',
  'Ida + R2',
  'Large (+5 cm)',
  'Jo (+2 kids)',
  'Cocoa (70%)',
  'Sword (+5 STR)',
  'Jo (-20 LBS)',
  'Marathon (SUB 3.30)',
  'Ida + 2 Kr',
  'Rex (+49 171 2345678)',
  '<span>Jo</span>',
  'A (+ $2.00) B',
])('leaves %s as it is', (text) => expect(withoutPrice(text)).toBe(text));

it.each([
  ['Hook (+$3.00), Lid (+$4.00)', 'Hook, Lid'],
  ['Hook (+490 Ft)\nLid', 'Hook\nLid'],
])('takes the price off each box in %j', (text, plain) => expect(withoutPrice(text)).toBe(plain));

it("takes a price without a sign or cents off a field's name", () => {
  expect(withoutPrices({ option: 'Name (490 Ft)', value: 'Ida' })).toEqual({ option: 'Name', value: 'Ida' });
});
