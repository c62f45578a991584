import type { Translation } from '../language.ts';
import type { parts as english } from '../en/parts.ts';

export const parts: Translation<typeof english> = {
  progress_one: '{{good}} von {{wanted}} Teil',
  progress_other: '{{good}} von {{wanted}} Teilen',
  rejected: '{{parts}} aussortiert',
  failed_one: '1 Fehldruck',
  failed_other: '{{count}} Fehldrucke',
  plates: 'Platten',
  optional: 'bei Bedarf',
  bad: 'Ausschuss',
  outOf: 'von {{parts}}',
  reason: 'Grund',
  reasons: {
    spaghetti: 'Spaghetti',
    clog: 'Düse verstopft',
    warped: 'Verzogen',
    detached: 'Von der Platte gelöst',
    layerShift: 'Schichtversatz',
    surface: 'Schlechte Oberfläche',
    size: 'Nicht maßhaltig',
    broken: 'Gebrochen',
    other: 'Anderer Fehler',
    wrongFile: 'Falsche Datei oder Einstellung',
    notNeeded: 'Nicht mehr nötig',
  },
  reject: {
    action: 'Teile aussortieren…',
    title: 'Teile von {{job}} aussortieren',
    description:
      'Bleiben zu wenige gute Teile, kommt {{file}} wieder in die Warteschlange. Das Filament bleibt abgebucht.',
    submit: 'Teile aussortieren',
    print: 'Aus Druck',
    latest: 'Zuletzt gedruckt',
    option_one: '{{printer}}, {{when}} (1 gutes Teil)',
    option_other: '{{printer}}, {{when}} ({{count}} gute Teile)',
  },
  phrase_one: '1 Teil von Auftrag {{id}} aussortiert',
  phrase_other: '{{count}} Teile von Auftrag {{id}} aussortiert',
  badCount_one: '1 Teil Ausschuss',
  badCount_other: '{{count}} Teile Ausschuss',
};
