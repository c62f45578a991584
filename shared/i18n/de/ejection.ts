import type { Translation } from '../language.ts';
import type { ejection as english } from '../en/ejection.ts';

export const ejection: Translation<typeof english> = {
  title: 'Automatisches Räumen',
  settings: {
    title: 'Automatisches Räumen von {{printer}}',
    description: 'Kein Drucker erkennt, ob ein Teil abgefallen ist. Beobachten Sie die ersten Drucke.',
    selfClearing: 'Dieser Drucker räumt seine Platte selbst',
    maxEjectHeightMm: 'Max. Höhe (mm)',
    maxCycles: 'Drucke in Folge',
    stackSize: 'Stapelgröße',
    noLimit: 'Unbegrenzt',
    noChanger: 'Kein Wechsler',
    ejectSnippet: 'G-Code zum Auswerfen',
    snippetHint:
      'Wird an jeden Druck angehängt, außer die Datei wirft selbst aus. {max_layer_z} ist die Höhe des Teils.',
    adminOnly: 'Das kann nur ein Admin ändern.',
  },
  refill: {
    action: 'Auffüllen',
    title: '{{printer}} auffüllen',
    plates: 'Ersatzplatten im Stapel',
    hint: 'Ohne die Platte auf dem Drucker.',
    restart: 'Neu zählen',
  },
  status: {
    cycles: 'Drucke in Folge',
    plates: 'Ersatzplatten',
    of: '{{part}} von {{whole}}',
    print: 'Dieser Druck',
    last: 'Letzter Druck',
    clears: 'Räumt die Platte',
    cleared: 'Hat die Platte geräumt',
    stays: 'Von Hand räumen: {{reason}}',
  },
  obstacles: {
    off: 'Automatisches Räumen war aus',
    notMarked: 'Datei nicht als auswerfend markiert',
    format: 'Dateiformat erlaubt keinen zusätzlichen G-Code',
    heightUnknown: 'Höhe des Teils unbekannt',
    tooTall: 'Zu hoch zum Auswerfen',
    stackEmpty: 'Keine Ersatzplatte',
    cycleLimit: 'Höchstzahl der Drucke in Folge erreicht',
    skipped: 'Ein Objekt wurde übersprungen',
    interrupted: 'Der Druck wurde gestört',
    unobserved: 'Das Ende wurde nicht beobachtet',
  },
  stack: {
    empty: 'Keine Ersatzplatten',
    low: 'Wenige Ersatzplatten',
    left_one: 'Noch 1',
    left_other: 'Noch {{count}}',
  },
  file: { mark: 'Diese Datei wirft ihr Teil aus', label: 'Auswurf', marked: 'Wirft ihr Teil aus' },
  lines_one: '1 Zeile',
  lines_other: '{{count}} Zeilen',
  notClear: 'Die Platte muss geräumt werden: {{reason}}',
};
