import type { Translation } from '../language.ts';
import type { health as english } from '../en/health.ts';

export const health: Translation<typeof english> = {
  numbers: { one: 'einer', two: 'zwei', three: 'drei', four: 'vier', five: 'fünf' },
  well: 'Alles in Ordnung',
  mayFail_one: 'Ein beliebiger Arbeitsplatz darf ausfallen, und die Werkstatt arbeitet weiter.',
  mayFail_other: 'Beliebige {{number}} Arbeitsplätze dürfen ausfallen, und die Werkstatt arbeitet weiter.',
  degraded: 'Keine Reserve',
  changesNeed:
    'Änderungen brauchen {{name}}. Mit einem dritten Arbeitsplatz auf dem neuesten Stand darf einer ausfallen.',
  everyOne: 'Änderungen brauchen {{running}}: keiner davon darf ausfallen.',
  untilBack: 'Änderungen brauchen {{running}} bis zur Rückkehr von {{names}}.',
  alone: 'Ein Arbeitsplatz',
  aloneSentence: 'Dieser Arbeitsplatz hält die Werkstatt allein: solange er aus ist, kann niemand arbeiten.',
  readingOnly: 'Nur lesen',
  waitingFor: 'Nur lesen: wartet auf {{names}}.',
  someOf: '{{number}} von {{names}}',
  outOfReach: 'Nur lesen: von hier keine Verbindung zu {{names}}. Bleibt das so: das Netzwerk prüfen.',
  finding: 'Nur lesen: die Arbeitsplätze finden sich gerade wieder.',
  contradicted: 'Nur lesen: die Arbeitsplätze haben verschiedene Daten. {{decides}}',
  forked: 'Nur lesen: dieser Arbeitsplatz hat Änderungen, die die anderen verloren haben.',
  tooFew: 'Nur lesen: zu wenige Arbeitsplätze haben dieselben Daten.',
  diskHangs: 'Nur lesen: die Festplatte dieses Computers antwortet nicht.',
  behind: 'Nur lesen: dieser Arbeitsplatz holt auf, was die anderen geändert haben.',
  tooFewDisks: 'Nur lesen: zu wenige Arbeitsplätze können Änderungen speichern.',
  nobodyTells: 'Niemand kann sagen, wessen Daten stimmen.',
  switchOnToTell: '{{names}} einschalten, um zu sehen, wessen Daten stimmen.',
  starting: 'Startet',
  startingSentence: 'Startet: dieser Arbeitsplatz sucht die anderen.',
  noShop: 'Noch keine Werkstatt',
  noShopSentence:
    'Dieser Arbeitsplatz gehört noch zu keiner Werkstatt: hier eine gründen oder einer beitreten.',
  connecting: 'Wird verbunden',
  connectingSentence: 'Verbindung zu diesem Arbeitsplatz wird aufgebaut.',
  lost: 'Keine Verbindung',
  lostSentence:
    'Nur lesen: PrintRaft auf diesem Arbeitsplatz antwortet nicht. Diese Seite verbindet sich von selbst wieder; wenn nicht, PrintRaft auf diesem Arbeitsplatz starten.',
  outdated: 'Andere Version',
  outdatedSentence:
    'Nur lesen: diese Seite und PrintRaft auf diesem Arbeitsplatz sind verschiedene Versionen. Die Seite neu laden; wenn das nicht hilft, PrintRaft aktualisieren.',
  help: {
    switchOn: '{{names}} einschalten oder dort das Netz prüfen.',
    moment: 'Es geht gleich von selbst weiter.',
  },
  findings: {
    records: 'Mit den Daten dieses Arbeitsplatzes stimmte etwas nicht: {{what}}',
    recordsHelp:
      'Was die anderen Arbeitsplätze haben, kommt von dort zurück; die Festplatte dieses Computers prüfen.',
    restOff: 'REST und die Ansicht im Browser sind hier aus. {{why}}',
    restOffHelp: 'Die App läuft ohne sie weiter.',
    lanOff: 'HTTPS für andere Geräte ist hier aus. {{why}}',
    lanOffHelp: 'Telefone und Tablets erreichen diesen Arbeitsplatz so lange nicht.',
    unreachable:
      'Niemand erreicht diesen Computer: eine Firewall scheint die anderen Arbeitsplätze von Port {{port}} fernzuhalten.',
    unreachableHelp:
      'PrintRaft in der Firewall erlauben. Über Verbindungen, die er selbst öffnet, arbeitet dieser Arbeitsplatz weiter.',
    clock: 'Die Uhr dieses Computers und die von {{name}} gehen um {{span}} auseinander.',
    clockHelp: 'Die Uhr richtig stellen: Zeiten von Einträgen und Fälligkeiten hängen daran.',
    older: 'Ein älteres PrintRaft läuft auf {{names}}.',
    olderHelp: 'Dort aktualisieren; bis dahin wartet, was neu ist.',
    ownOlder: 'Auf diesem Arbeitsplatz läuft ein älteres PrintRaft als auf {{names}}.',
    ownOlderHelp: 'PrintRaft hier aktualisieren.',
    diskLow: 'Die Festplatte dieses Computers ist fast voll: noch {{free}}.',
    diskLowHelp: 'Platz schaffen: ist sie voll, bleibt dieser Arbeitsplatz stehen.',
    diskHangs: 'Die Festplatte dieses Computers antwortet nicht.',
    diskHangsHelp:
      'Es geht weiter, sobald sie antwortet. Dauert das lange: den Computer neu starten und die Festplatte prüfen.',
    disksHang: 'Auf {{names}} antwortet die Festplatte nicht.',
    disksHangHelp: 'Bleibt das so: den Computer dort neu starten und die Festplatte prüfen.',
    behind: 'Dieser Arbeitsplatz ist zu weit im Rückstand, um Änderungen anzunehmen.',
    behindHelp:
      'Es geht von selbst weiter; bis dahin an einem anderen Arbeitsplatz arbeiten. Passiert das oft, ist dieser Computer oder sein Netzwerk zu langsam.',
    forked:
      'Die anderen arbeiten ohne Änderungen weiter, die dieser Arbeitsplatz hat: Ein Datenordner wurde aus einer Sicherung zurückgeholt, oder ein Datenträger war beschädigt.',
    forkedHelp:
      'Jetzt hier alles exportieren und vergleichen. Dann diesen Arbeitsplatz an einem anderen entfernen und neu beitreten lassen.',
    lostChanges: 'Hier fehlen Änderungen, die bestätigt waren. Sie liegen noch auf {{names}}.',
    lostChangesHelp: 'Jetzt dort alles exportieren und vergleichen. Wie es weitergeht, steht dort.',
    folderGone:
      'Der Datenordner dieses Arbeitsplatzes wurde gelöscht oder verschoben: er kann nicht wieder mit seinen Daten starten.',
    folderGoneHelp: 'Den Ordner zurücklegen oder alles exportieren, bevor PrintRaft hier beendet wird.',
  },
};
