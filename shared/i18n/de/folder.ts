import type { Translation } from '../language.ts';
import type { folder as english } from '../en/folder.ts';

export const folder: Translation<typeof english> = {
  title: 'Überwachter Ordner',
  description:
    'Platten, die in diesen Ordner exportiert werden, werden eingereiht. PrintRaft ändert oder löscht dort nichts.',
  name: 'Aus Bambu Studio oder einem anderen Slicer senden',
  hint: 'Wer in den Ordner speichern darf, kann Drucke einreihen. Schon vorhandene Dateien bleiben unberücksichtigt.',
  choose: 'Ordner überwachen…',
  change: 'Ordner ändern…',
  stop: 'Nicht mehr überwachen',
  path: 'Vollständiger Pfad',
  pathHint:
    'Ein Ordner, den dieser Arbeitsplatz lesen darf. Schon vorhandene Dateien bleiben unberücksichtigt.',
  submit: 'Ordner überwachen',
  watchedBy: 'Überwacht von {{name}}',
  notWatched: 'Nicht überwacht',
  offline: 'Die Dateien warten, bis dieser Arbeitsplatz wieder da ist.',
  skipped_one: '1 Datei war schon vorhanden und ist nicht eingereiht.',
  skipped_other: '{{count}} Dateien waren schon vorhanden und sind nicht eingereiht.',
  include: {
    name: 'Vorhandene Dateien',
    open: 'Vorhandene Dateien einreihen…',
    title_one: '1 Datei einreihen?',
    title_other: '{{count}} Dateien einreihen?',
    text: 'Jede Platte bekommt einen Auftrag, der automatisch starten kann.',
    submit: 'Einreihen',
  },
  problems: {
    missing: 'Der Ordner wurde nicht gefunden. Bitte Laufwerk oder Netzwerkfreigabe prüfen.',
    unreadable: 'PrintRaft darf den Ordner nicht lesen.',
    abandoned: 'Sein Arbeitsplatz hat die Werkstatt verlassen. Bitte den Ordner neu wählen.',
    relative: 'Bitte den vollständigen Pfad des Ordners angeben.',
    remote: 'Ein Ordner lässt sich nur am Arbeitsplatz selbst wählen.',
  },
  reasons: {
    notSliced: 'Nicht gesliced. Bitte die geslicte Platte exportieren.',
    incomplete: 'Unvollständig oder beschädigt. Bitte erneut exportieren.',
    unsupported: 'Keine geslicte Datei.',
    unreadable: 'Nicht lesbar. Bitte die Zugriffsrechte prüfen.',
    badName: 'Der Name enthält unzulässige Zeichen. Bitte umbenennen.',
    tooLarge: 'Größer als 2 GB.',
    diskFull: 'Die Festplatte des Arbeitsplatzes ist voll.',
  },
  missing: {
    material: 'Die Datei nennt kein Material.',
    weightMg: 'Die Datei nennt kein Gewicht.',
    both: 'Die Datei nennt weder Material noch Gewicht.',
  },
  items: { folder: 'Ordner nicht verfügbar', notImported: 'Nicht importiert', notQueued: 'Nicht eingereiht' },
  createJob: 'Auftrag anlegen',
  ignore: 'Ignorieren',
  imported: '{{jobs}} aus einem überwachten Ordner eingereiht',
  exportedAgain: 'einen neuen Export aus einem überwachten Ordner übernommen',
  refusal: 'Dieser Ordner wird nicht mehr überwacht.',
};
