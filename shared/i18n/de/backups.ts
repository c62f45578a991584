import type { Translation } from '../language.ts';
import type { backups as english } from '../en/backups.ts';

export const backups: Translation<typeof english> = {
  title: 'Sicherungen',
  description:
    'Eine Sicherung enthält die ganze Werkstatt mit Verlauf, Personen und Dateien. Diese Einstellungen gelten für diesen Computer.',
  last: 'Letzte erfolgreiche Sicherung',
  never: 'Noch keine',
  verified: 'Gespeichert und geprüft',
  run: 'Jetzt sichern',
  daily: 'Tägliche Sicherungen',
  dailyDescription: 'Sie enthalten keine Druckerschlüssel. Dafür eine Sicherung mit Passphrase speichern.',
  passphrase: 'Passphrase',
  folder: {
    name: 'Sicherungsordner',
    sameDisk:
      'Fällt dieser Datenträger aus, sind auch die Sicherungen verloren. Besser ein anderes Laufwerk oder einen Netzwerkordner wählen.',
    change: 'Ordner ändern…',
    copiedElsewhere: 'Ein anderes Programm kopiert sie',
    reset: 'Standard verwenden',
    description:
      'Einen Ordner angeben, in den dieser Computer schreiben darf. Vorhandene Sicherungen bleiben, wo sie sind.',
    label: 'Vollständiger Pfad',
  },
  keep: {
    name: 'Aufbewahrte Sicherungen',
    change: 'Anzahl ändern…',
    description:
      'Ältere Sicherungen werden aus dem Sicherungsordner gelöscht, sobald eine neue gelungen ist.',
    label: 'Anzahl der Sicherungen',
  },
  summary: {
    shop: 'Werkstatt',
    created: 'Erstellt',
    files: 'Dateien',
    encrypted: 'Diese Sicherung vom {{moment}} ist verschlüsselt.',
    included: 'Druckerschlüssel sind enthalten und durch die Passphrase geschützt.',
    omitted: 'Druckerschlüssel sind nicht enthalten. Nach dem Wiederherstellen neu eingeben.',
    missing_one: 'Eine Datei war nicht erreichbar und fehlt in dieser Sicherung',
    missing_other: '{{count}} Dateien waren nicht erreichbar und fehlen in dieser Sicherung',
  },
  save: {
    open: 'Sicherung speichern…',
    title: 'Sicherung speichern',
    description:
      'Speichert die ganze Werkstatt in einer Datei. Sicher und getrennt von diesem Computer aufbewahren.',
    hint: 'Optional, mindestens {{least}} Zeichen. Sie verschlüsselt die ganze Sicherung, die dann auch Druckerschlüssel enthält. Ohne sie ist keine Wiederherstellung möglich.',
    repeat: 'Passphrase wiederholen',
    submit: 'Sicherung speichern',
    done: 'Sicherung erstellt',
  },
  restore: {
    open: 'Aus Sicherung wiederherstellen…',
    title: 'Aus Sicherung wiederherstellen',
    description:
      'Für den Fall, dass kein Computer übrig ist. Hat noch einer die Werkstatt, besser dort beitreten: Seine Daten sind neuer.',
    choose: 'Sicherung auswählen…',
    last: 'Sicherung vom {{moment}}',
    path: 'Pfad auf diesem Computer',
    pathHint:
      'Bei einer täglichen Sicherung stattdessen den Pfad ihrer ZIP-Datei eingeben, damit auch die Dateien daneben wiederhergestellt werden.',
    next: 'Weiter',
    consequences:
      'Änderungen nach dieser Sicherung fehlen. Die Druckersteuerung bleibt aus, bis sie wieder eingeschaltet wird. Personen, Tokens und Benachrichtigungen warten auf die Prüfung unter Heute.',
    withoutSecrets: 'Ohne Passphrase und Druckerschlüssel wiederherstellen',
    submit: 'Wiederherstellen',
  },
};
