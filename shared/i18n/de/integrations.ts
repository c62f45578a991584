import type { Translation } from '../language.ts';
import type { integrations as english } from '../en/integrations.ts';

export const integrations: Translation<typeof english> = {
  title: 'Slicer und Spoolman-Clients',
  description: 'Schlüssel gelten an jedem Computer. Der Netzwerkzugriff gilt nur für diesen.',
  lan: 'Netzwerkzugriff',
  lanDescription:
    'Slicer und Spoolman-Clients auf anderen Geräten können sich verbinden. Sie nutzen unverschlüsseltes HTTP, daher nur in einem vertrauenswürdigen Netzwerk einschalten.',
  changePort: 'HTTP-Port ändern',
  portDescription: 'Der Port ist Teil der Adresse. Slicer und Spoolman-Clients danach anpassen.',
  localOnly: 'Der Netzwerkzugriff ist aus, daher funktioniert die Adresse nur an diesem Computer.',
  nameHint: 'Erscheint im Verlauf und bei den API-Tokens.',
  printer: 'Drucker',
  noPrinter: 'Keiner',
  printerHint:
    'Für Moonraker den zugehörigen Drucker wählen. Filament wird dann nur einmal gezählt, und die Adresse kann den Bestand nicht bearbeiten.',
  address: { name: 'Adresse', copy: 'Adresse kopieren', copied: 'Adresse kopiert' },
  key: { name: 'API-Schlüssel', copy: 'API-Schlüssel kopieren', copied: 'API-Schlüssel kopiert' },
  slicer: {
    name: 'Aus PrusaSlicer, OrcaSlicer oder Cura senden',
    connect: 'Slicer verbinden',
    before: 'Der Slicer erhält einen Schlüssel, der nur Dateien und Aufträge hinzufügen kann.',
    submit: 'Adresse und Schlüssel anzeigen',
    after:
      'Im Slicer einen Drucker mit dem Host-Typ OctoPrint anlegen und diese Angaben einfügen. Der Schlüssel wird nicht noch einmal angezeigt.',
  },
  spoolman: {
    name: 'Spulen mit Moonraker oder Home Assistant teilen',
    connect: 'Spoolman-Client verbinden',
    before: 'Das Programm erhält eine Adresse, die nur Filament und Spulen lesen und ändern kann.',
    submit: 'Adresse anzeigen',
    after:
      'Als Spoolman-Server eintragen, bei Moonraker unter [spoolman] in moonraker.conf. Die Adresse enthält einen Schlüssel und wird nicht noch einmal angezeigt.',
  },
};
