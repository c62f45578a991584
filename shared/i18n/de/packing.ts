import type { Translation } from '../language.ts';
import type { packing as english } from '../en/packing.ts';

export const packing: Translation<typeof english> = {
  title: 'Bestellungen packen',
  text: 'Pickliste und Lieferscheine drucken, und die Bestellungen dann als versendet markieren.',
  printedBefore: 'Ausgewählt sind nur die Bestellungen, deren Lieferscheine zuletzt gedruckt wurden.',
  pack_one: '1 Bestellung packen',
  pack_other: '{{count}} Bestellungen packen',
  all: 'Alle bereiten Bestellungen auswählen',
  chosen: '{{chosen}} von {{ready}} ausgewählt',
  print_one: 'Liste und 1 Lieferschein drucken',
  print_other: 'Liste und {{count}} Lieferscheine drucken',
  deliver_one: '1 als versendet markieren',
  deliver_other: '{{count}} als versendet markieren',
  slips: 'Lieferscheine',
  pickList: 'Pickliste',
  orders_one: '1 Bestellung',
  orders_other: '{{count}} Bestellungen',
  picked: 'Geholt',
  pickedOne: '{{name}} geholt',
  bought: 'Zukaufteil',
  replaced: 'Ersatz',
  forOrder: '{{number}} für {{customer}} ({{id}})',
  toStock: '{{number}} ins Lager',
};
