import type { Translation } from '../language.ts';
import type { desktop as english } from '../en/desktop.ts';

export const desktop: Translation<typeof english> = {
  notices: {
    lost: 'Nur Lesen',
    lostText: '{{message}} Änderungen können nicht gespeichert werden.',
    back: 'Änderungen sind wieder möglich',
    joinRequest: 'Beitrittsanfrage',
    joinRequestText:
      '{{name}} möchte der Werkstatt beitreten. Vor dem Zulassen die sechsstelligen Codes vergleichen.',
    finished: 'Druck fertig',
    outcomes: {
      done: 'Druck fertig',
      failed: 'Druck fehlgeschlagen',
      cancelled: 'Druck abgebrochen',
      unknown: 'Druck beendet',
    },
    endedOn: '{{file}} auf {{printer}}',
    endedUnchecked: '{{file}} auf {{printer}} ist zu prüfen.',
    low: 'Spule knapp',
    lowText: '{{spool}}: noch {{remaining}} von {{total}}',
    lowOn: '{{spool}} auf {{printer}}: noch {{remaining}} von {{total}}',
    summary: 'Inzwischen in der Werkstatt',
    prints_one: '1 Druck fertig',
    prints_other: '{{count}} Drucke fertig',
    spools_one: '1 Spule knapp',
    spools_other: '{{count}} Spulen knapp',
    both: '{{prints}}, {{spools}}.',
    only: '{{detail}}.',
  },
  upgrade: {
    title: 'PrintRaft stellt die Daten um',
    reading: 'Schritt {{step}} von {{steps}}: Daten lesen.',
    converting: 'Schritt {{step}} von {{steps}}: Daten umwandeln.',
    saving: 'Schritt {{step}} von {{steps}}: Daten speichern.',
    checking: 'Schritt {{step}} von {{steps}}: Daten prüfen.',
    help: 'Das geschieht einmal nach einem Update. Danach öffnet sich PrintRaft von selbst.',
  },
  error: {
    title: 'PrintRaft wurde angehalten',
    waiting: 'PrintRaft wartet auf eine Datei',
    locked: 'Ein anderes Programm verwendet {{file}}.',
    lockedHelp:
      'Oft ist es ein Sicherungsprogramm oder ein Virenscanner. PrintRaft startet, sobald es fertig ist oder beendet wird.',
    safe: 'Die gespeicherten Daten liegen sicher auf diesem Computer und auf den anderen.',
    onlyWorkstation:
      'Ist dies der einzige Computer der Werkstatt, hat niemand sonst ihre Daten: dann neu anfangen und aus einer Sicherung wiederherstellen.',
    again: 'Noch einmal versuchen',
    startOver: 'Neu anfangen',
    quit: 'Beenden',
    unexpected: 'Unerwarteter Fehler: „{{message}}“',
    window: 'Das Fenster ist innerhalb einer Minute mehrmals abgestürzt.',
    diskFullHelp: 'Dort Platz schaffen und noch einmal versuchen: Es geht weiter, wo es aufgehört hat.',
    notWritableHelp:
      'Diesem Benutzer das Schreiben dort erlauben oder den Datenträger neu verbinden und noch einmal versuchen.',
    folderLockedHelp:
      'PrintRaft scheint dort schon zu laufen: diesen Prozess beenden und noch einmal versuchen.',
    startOverHelp:
      '„Neu anfangen“ legt alles, was hier ist, in einen eigenen Ordner; nichts wird gelöscht. Danach der Werkstatt wieder beitreten, ihre Daten von den anderen erhalten und den früheren Eintrag unter „Computer“ ersetzen.',
    newerHelp:
      'PrintRaft beenden, hier installieren, was auf den anderen Computern läuft (aus derselben Datei), und neu starten. Die Version steht dort unter Einstellungen.',
  },
  export: { title: 'Exportieren', button: 'Exportieren', table: 'Tabelle (CSV)', json: 'JSON' },
  notSaved: {
    busy: 'Nicht gespeichert: Eine andere Datei wird gerade gespeichert.',
    tooOften: 'Nicht gespeichert: zu viele Anfragen. In einer Minute noch einmal versuchen.',
    taken: 'Nicht gespeichert: {{name}} gibt es schon. Diese Datei oder einen anderen Namen wählen.',
    because: 'Nicht gespeichert: {{reason}}.',
  },
  reason: {
    missing: 'diese Datei oder diesen Ordner gibt es nicht',
    notADirectory: 'ein Teil des Pfads ist kein Ordner',
    folder: 'es ist ein Ordner',
    noFile: 'es ist keine reguläre Datei',
    longName: 'der Name ist zu lang',
    badName: 'der Name ist ungültig',
    forbidden: 'Zugriff verweigert',
    readOnly: 'das Laufwerk ist schreibgeschützt',
    full: 'das Laufwerk ist voll',
    tooLarge: 'die Datei ist zu groß für das Laufwerk',
    inUse: 'ein anderes Programm hat die Datei geöffnet',
    ioError: 'das Laufwerk meldet einen Fehler',
    other: 'das System meldet {{code}}',
    internal: 'ein interner Fehler ist aufgetreten',
  },
};
