import type { Translation } from '../language.ts';
import type { recovery as english } from '../en/recovery.ts';

export const recovery: Translation<typeof english> = {
  open: 'Werkstatt wiederherstellen…',
  askAdmin:
    'Ist ein Computer dauerhaft ausgefallen, kann ein Admin die Werkstatt an einem anderen wiederherstellen.',
  title: 'Werkstatt wiederherstellen',
  looking: 'Die anderen Computer werden gesucht…',
  tryFirst: 'Zuerst versuchen, {{names}} einzuschalten',
  tryFirstHelp:
    'Dort PrintRaft starten und das Netzwerk prüfen. Sobald genug Computer zurück sind, läuft die Werkstatt von selbst weiter, und nichts geht verloren.',
  ifGone_one: 'Bei dauerhaftem Ausfall ohne diesen Computer weitermachen',
  ifGone_other: 'Bei dauerhaftem Ausfall ohne diese Computer weitermachen',
  kept: 'Alle Daten, der Verlauf und die Dateien auf {{names}} bleiben erhalten.',
  missingSince: 'Änderungen seit {{moment}} können fehlen.',
  missingUnknown: 'Neuere Änderungen können fehlen. Der Zeitpunkt des letzten Abgleichs ist unbekannt.',
  missingFiles_one: 'Eine Datei liegt auf keinem verbleibenden Computer. Zum Drucken erneut hinzufügen.',
  missingFiles_other:
    '{{count}} Dateien liegen auf keinem verbleibenden Computer. Zum Drucken erneut hinzufügen.',
  controlOff:
    'Laufende Drucke gehen weiter. Die Druckersteuerung bleibt aus, bis sie wieder eingeschaltet wird.',
  final:
    'Nur an einem Computer ausführen. Das lässt sich nicht rückgängig machen, aber ein zurückkehrender Computer kann erneut beitreten.',
  submit: 'Jetzt wiederherstellen',
  done: {
    title: 'Werkstatt wiederhergestellt',
    description: 'Änderungen lassen sich wieder speichern.',
    others: 'Die Verbindung zu {{names}} wird automatisch hergestellt.',
    next: 'Prüfen, ob die Aufträge zum Stand der Drucker passen. Dann für jeden ausgefallenen Computer einen neuen hinzufügen.',
  },
  rejoin: {
    open: 'Prüfen und erneut beitreten…',
    title: 'Der Werkstatt erneut beitreten',
    review: 'Zuerst die letzten Änderungen hier prüfen',
    reviewHelp:
      'Änderungen, die nur dieser Computer hat, werden nicht übernommen. Seinen Verlauf mit dem der wiederhergestellten Werkstatt vergleichen und Fehlendes dort nachtragen.',
    showActivity: 'Verlauf anzeigen',
    then: 'Dann erneut beitreten',
    thenHelp:
      'Die Daten dieses Computers kommen in einen Ordner und bleiben dort lesbar. Ein Admin der wiederhergestellten Werkstatt vergleicht dann einen sechsstelligen Code und bestätigt den Beitritt.',
    submit: 'Archivieren und beitreten',
    keptTitle: 'Bisherige Daten',
    kept: 'Die bisherigen Daten dieses Computers stehen in records.csv (Verlauf) und records.json (alles) in diesem Ordner:',
  },
  separate: {
    open: 'Getrennt bleiben…',
    title: 'Diese Werkstatt getrennt weiterführen?',
    description:
      'Die Warnung verschwindet, und diese Werkstatt kann Drucke starten und Aufträge von Slicern annehmen. Die beiden Werkstätten tauschen nie Änderungen aus. Nur eine von ihnen darf die Drucker steuern.',
    submit: 'Getrennt bleiben',
  },
  access: {
    open: 'Prüfen…',
    description:
      'Dies ist der Stand der Sicherung, auch bei Rollen und Passwörtern. Eine Liste öffnen, um zu entfernen, was seitdem entfernt wurde.',
    people: 'Personen',
    integrations: 'Tokens',
    notifications: 'Kanäle',
    none: 'Keine',
    submit: 'Alle zulassen',
  },
  control: {
    off: 'Die Druckersteuerung ist aus.',
    help: 'Verbundene Drucker werden nur überwacht, bis ein Admin sie einschaltet.',
    open: 'Druckersteuerung einschalten…',
    title: 'Druckersteuerung einschalten?',
    description:
      'Nach einer Wiederherstellung darf kein Computer mehr die alte Werkstatt betreiben, sonst könnten beide Drucke starten. Außerdem prüfen, ob Auftrag und Druckplatte jedes Druckers zur Anzeige in PrintRaft passen.',
    submit: 'Einschalten',
  },
};
