import type { Translation } from '../language.ts';
import type { labels as english } from '../en/labels.ts';

export const labels: Translation<typeof english> = {
  one: 'Etikett drucken …',
  many: 'Etiketten drucken …',
  title_one: 'Etikett drucken',
  title_other: '{{count}} Etiketten drucken',
  scale: 'Im Druckdialog das passende Papierformat und die Skalierung 100 % wählen.',
  stock: 'Etikettenformat',
  option: '{{name}} ({{size}} mm)',
  roll: 'Rolle',
  start: 'Ab Etikett',
  preview: 'Vorschau der ersten Seite',
  print_one: '1 Seite drucken',
  print_other: '{{count}} Seiten drucken',
  scan: {
    title: 'Spule {{id}}',
    left: '{{left}} von {{total}} übrig',
    place: 'Ort: {{place}}',
    load: 'Einlegen',
    retired: 'Diese Spule ist ausgemustert. Sie lässt sich unter „Filament“ wiederherstellen.',
    unknown: 'Spule nicht gefunden',
    noMatch:
      'Keine Spule hat den Code „{{code}}“. Bei falschen Zeichen den Scanner auf das Tastaturlayout dieses Geräts einstellen.',
  },
};
