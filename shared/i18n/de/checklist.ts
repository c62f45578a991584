import type { Translation } from '../language.ts';
import type { checklist as english } from '../en/checklist.ts';

export const checklist: Translation<typeof english> = {
  title: 'Werkstatt einrichten',
  progress: '{{done}} von {{total}} Schritten erledigt',
  done: 'Fertig',
  hide: 'Checkliste ausblenden',
  steps: {
    printer: 'Einen Drucker verbinden',
    spool: 'Eine Spule anlegen',
    print: 'Eine Datei drucken',
    computer: 'Zweiten PC hinzufügen',
  },
  help: {
    printer: '{{kinds}}. Andere Drucker werden von Hand erfasst.',
    spool: 'Optional. PrintRaft zieht dann das Filament ab, das jeder Druck verbraucht.',
    print: 'Eine Druckdatei wählen oder auf dieses Fenster ziehen.',
    start: 'Einen Auftrag starten. Der Schritt ist erledigt, sobald der Druck fertig ist.',
    computer: 'Zwei Computer halten zwei Kopien der Daten. Erst mit dreien darf ein beliebiger ausfallen.',
  },
};
