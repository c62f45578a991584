import type { Translation } from '../language.ts';
import type { estimate as english } from '../en/estimate.ts';

export const estimate: Translation<typeof english> = {
  title: 'Schätzung',
  finish: 'Voraussichtlich fertig',
  now: 'Sofort',
  onTime: 'Rechtzeitig',
  ifSupplied: 'wenn das Filament heute eintrifft',
  missingPlates:
    'Mit Platten von {{parts}} für die freien Drucker vom Modell {{models}} wäre die Bestellung bis {{time}} fertig.',
  addPlates: 'Platten zu {{name}} hinzufügen',
  fromStock_one: '1 Teil aus dem Lager',
  fromStock_other: '{{count}} Teile aus dem Lager',
  working: 'Wird geschätzt …',
  toBuy: 'Filament zu kaufen',
  cost: 'Kosten',
  margin: 'Gewinn {{amount}}',
  suggested: 'Preisvorschlag {{amount}}',
  usePrice: '{{amount}} einsetzen',
  markup: 'Der Preisvorschlag: die Kosten mit dem Aufschlag aus den Kostensätzen',
  noPrices: 'Filamentpreis oder Stundensatz fehlt',
  makesLate: 'Verspätet sich dadurch',
  nothing: 'Nichts',
  more: '{{number}} weitere',
  obstacles: {
    unknownSku: 'Antwort fehlt: {{names}}',
    missing_one: '1 Teil ist nicht eingeplant',
    missing_other: '{{count}} Teile sind nicht eingeplant',
    toReview: 'Slicing prüfen: {{names}}',
    toFill: 'Datei fehlt: {{names}}',
    toSlice: 'Zu slicen: {{names}}',
    noPrintTime: 'Keine Druckdauer',
  },
};
