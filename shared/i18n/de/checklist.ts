import type { Translation } from '../language.ts';
import type { checklist as english } from '../en/checklist.ts';

export const checklist: Translation<typeof english> = {
  title: 'Der erste Druck',
  done: 'Fertig',
  hide: 'Checkliste ausblenden',
  steps: { printer: 'Einen Drucker hinzufügen', file: 'Eine Datei wählen', print: 'Drucken' },
  help: {
    printer: 'PrintRaft sucht ihn im Netzwerk.',
    file: 'Eine Druckdatei wählen oder auf dieses Fenster ziehen.',
    print: 'In der Liste oben starten, mit dem geladenen Filament.',
  },
  optional: 'Optional:',
  extras: {
    spool: 'Eine Spule anlegen',
    import: 'Drucker und Spulen aus CSV importieren',
    hours: 'Öffnungszeiten festlegen',
  },
};
