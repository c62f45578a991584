import type { Translation } from '../language.ts';
import type { desktop as english } from '../en/desktop.ts';

export const desktop: Translation<typeof english> = {
  notices: {
    lost: 'Nur lesen',
    lostText: '{{sentence}} Nichts kann geändert werden.',
    back: 'Änderungen sind wieder möglich',
    asks: 'Jemand möchte beitreten',
    asksText: '{{name}} möchte in die Werkstatt. Vor dem Zulassen die sechs Ziffern vergleichen.',
    finished: 'Druck fertig',
    finishedText: '{{file}} ({{job}})',
    finishedOn: '{{file}} auf {{printer}} ({{job}})',
    low: 'Spule knapp',
    lowText: '{{spool}}: noch {{remaining}} von {{total}}',
    lowOf: '{{spool}}, {{product}}: noch {{remaining}} von {{total}}',
    summary: 'Inzwischen in der Werkstatt',
    prints_one: '1 Druck fertig',
    prints_other: '{{count}} Drucke fertig',
    spools_one: '1 Spule knapp',
    spools_other: '{{count}} Spulen knapp',
    both: '{{prints}}, {{spools}}.',
    only: '{{what}}.',
  },
  trouble: {
    title: 'PrintRaft kann nicht weiterarbeiten',
    safe: 'Was gespeichert war, liegt sicher auf diesem Computer und auf den anderen Arbeitsplätzen.',
    onlyOne:
      'Ist dies der einzige Arbeitsplatz der Werkstatt, hat niemand sonst ihre Daten: dann stattdessen den Datenordner aus einer Sicherung zurückholen und noch einmal versuchen.',
    again: 'Noch einmal versuchen',
    startOver: 'Neu anfangen',
    quit: 'Beenden',
    unforeseen: 'Etwas Unvorhergesehenes, in den Worten des Programms: „{{message}}“',
    window: 'Das Fenster ist innerhalb einer Minute mehrmals abgestürzt.',
    fullHelp: 'Dort Platz schaffen und noch einmal versuchen: Es geht weiter, wo es aufgehört hat.',
    notWritableHelp:
      'Diesem Benutzer das Schreiben dort erlauben oder den Datenträger neu verbinden und noch einmal versuchen.',
    lockedHelp: 'PrintRaft scheint dort schon zu laufen: diesen Prozess beenden und noch einmal versuchen.',
    startOverHelp:
      '„Neu anfangen“ legt alles, was hier ist, in einen eigenen Ordner; nichts wird gelöscht. Danach der Werkstatt wieder beitreten, ihre Daten von den anderen erhalten und den früheren Arbeitsplatz unter „Werkstatt“ ersetzen.',
    newerHelp:
      'PrintRaft beenden, hier installieren, was auf den anderen Arbeitsplätzen läuft (aus derselben Datei), und neu starten. Die Version steht dort unter Einstellungen.',
  },
  export: { title: 'Exportieren', button: 'Exportieren', table: 'Tabelle (CSV)', json: 'JSON' },
  notSaved: {
    busy: 'Nicht gespeichert: Eine andere Datei wird gerade gespeichert.',
    tooOften: 'Nicht gespeichert: Das war zu oft hintereinander. In einer Minute noch einmal versuchen.',
    taken: 'Nicht gespeichert: {{name}} gibt es schon. Diese Datei oder einen anderen Namen wählen.',
    because: 'Nicht gespeichert: {{why}}.',
  },
  why: {
    missing: 'diese Datei oder diesen Ordner gibt es nicht',
    throughFile: 'der Pfad führt durch eine Datei',
    folder: 'es ist ein Ordner',
    noFile: 'was so heißt, ist keine Datei',
    longName: 'der Name ist zu lang',
    badName: 'das System kennt keinen solchen Namen',
    forbidden: 'dieser Benutzer darf das nicht',
    readOnly: 'auf dieses Laufwerk darf nicht geschrieben werden',
    full: 'das Laufwerk ist voll',
    tooLarge: 'das Laufwerk nimmt keine so große Datei',
    inUse: 'ein anderes Programm hat die Datei geöffnet',
    broken: 'das Laufwerk arbeitet nicht',
    other: 'das System meldet {{code}}',
    fault: 'dieses Programm ist gescheitert',
  },
};
