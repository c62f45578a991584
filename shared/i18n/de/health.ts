import type { Translation } from '../language.ts';
import type { health as english } from '../en/health.ts';

export const health: Translation<typeof english> = {
  numbers: { one: 'einer', two: 'zwei', three: 'drei', four: 'vier', five: 'fünf' },
  healthy: 'Alles in Ordnung',
  mayFail_one: 'Ein beliebiger Computer darf ausfallen, und die Werkstatt arbeitet weiter.',
  mayFail_other: 'Beliebige {{number}} Computer dürfen ausfallen, und die Werkstatt arbeitet weiter.',
  needsReview: 'Prüfung nötig',
  needsReviewMessage: 'Die Werkstatt läuft, aber gespeicherte Änderungen könnten fehlen.',
  degraded: 'Kein Ausfallschutz',
  soleVoter:
    'Für Änderungen muss {{name}} eingeschaltet bleiben. Ausfallschutz erfordert einen dritten, synchronisierten Computer.',
  onlyCopy: 'Einzige Kopie',
  onlyCopyMessage: 'Neue Änderungen liegen nur auf diesem Computer. Zum Kopieren einen weiteren einschalten.',
  allVotersNeeded: 'Änderungen brauchen {{running}}: keiner davon darf ausfallen.',
  votersUnreachable: 'Änderungen brauchen {{running}} bis zur Rückkehr von {{names}}.',
  standaloneMessage: 'Die Werkstatt läuft auf einem Computer.',
  readOnly: 'Nur Lesen',
  waitingFor: 'Nur Lesen: wartet auf {{names}}.',
  waitingForUpdate: 'Nur Lesen: dieser Computer ist aktualisiert. Als Nächstes {{names}} aktualisieren.',
  needsUpdate: 'Nur Lesen: dieser Computer braucht das Update, das andere schon haben.',
  someOf: '{{number}} von {{names}}',
  leaderUnreachable: 'Nur Lesen: von hier keine Verbindung zu {{names}}. Bleibt das so: das Netzwerk prüfen.',
  reconnecting: 'Nur Lesen: die Computer verbinden sich neu.',
  conflict: 'Nur Lesen: die Computer haben verschiedene Daten. {{advice}}',
  forked: 'Nur Lesen: dieser Computer hat Änderungen, die die anderen verloren haben.',
  tooFewInSync: 'Nur Lesen: zu wenige Computer haben dieselben Daten.',
  diskStalled: 'Nur Lesen: die Festplatte dieses Computers antwortet nicht.',
  diskFull: 'Nur Lesen: die Festplatte dieses Computers ist voll.',
  behind: 'Nur Lesen: dieser Computer holt auf, was die anderen geändert haben.',
  tooFewDisks: 'Nur Lesen: zu wenige Computer können Änderungen speichern.',
  conflictUndecided: 'PrintRaft kann nicht feststellen, welche Daten stimmen.',
  conflictNeedsVoters: '{{names}} einschalten, um den Konflikt zu lösen.',
  starting: 'Startet',
  startingMessage: 'Startet: dieser Computer sucht die anderen.',
  noShop: 'Noch keine Werkstatt',
  noShopMessage: 'Dieser Computer gehört noch zu keiner Werkstatt: hier eine gründen oder einer beitreten.',
  connecting: 'Wird verbunden',
  connectingMessage: 'Verbindung zu PrintRaft wird aufgebaut.',
  disconnected: 'Keine Verbindung',
  disconnectedMessage:
    'Nur Lesen: PrintRaft auf diesem Computer antwortet nicht. Diese Seite verbindet sich von selbst wieder; wenn nicht, PrintRaft dort starten.',
  outdated: 'Versionskonflikt',
  outdatedMessage:
    'Nur Lesen: diese Seite und PrintRaft auf diesem Computer sind verschiedene Versionen. Die Seite neu laden; wenn das nicht hilft, PrintRaft aktualisieren.',
  offline: '{{name}} ist nicht erreichbar.',
  ofMember: '{{name}}: {{message}}',
  help: {
    switchOn: '{{names}} einschalten oder dort das Netz prüfen.',
    update: 'PrintRaft auf {{names}} aktualisieren.',
    restartAnyway: 'Wartet das Update dort auf diesen Computer, „Trotzdem neu starten“ wählen.',
    temporary: 'Es geht gleich von selbst weiter.',
  },
  fixes: {
    awake: 'Wach bleiben',
    login: 'Beim Anmelden starten',
    network: 'Netzwerk als privat einstufen …',
  },
  network: {
    question: 'Ist eine Firewall im Weg?',
    windows:
      'In Windows das Netzwerk unter Einstellungen > Netzwerk und Internet auf privat stellen und PrintRaft unter Windows-Sicherheit > Firewall- & Netzwerkschutz zulassen.',
    macos:
      'Auf dem Mac PrintRaft unter Systemeinstellungen > Datenschutz & Sicherheit > Lokales Netzwerk erlauben, und auch in der Firewall, falls sie aktiv ist.',
    linux: 'Falls Linux eine Firewall hat, {{ports}} öffnen, zum Beispiel mit „sudo ufw allow {{example}}“.',
    other:
      'Die Firewall des anderen Computers muss PrintRaft zulassen. Unter Windows muss das Netzwerk privat sein, und ein Mac braucht die Berechtigung „Lokales Netzwerk“.',
  },
  warnings: {
    dataDamaged: 'Mit den Daten dieses Computers stimmte etwas nicht: {{detail}}',
    dataDamagedHelp:
      'Die Daten werden nach Möglichkeit von den anderen Computern wiederhergestellt. Die Festplatte dieses Computers prüfen.',
    httpUnavailable: 'REST-API und Browserzugriff sind nicht verfügbar. {{reason}}',
    httpUnavailableHelp: 'Die App läuft ohne sie weiter.',
    lanUnavailable: 'HTTPS für andere Geräte ist hier aus. {{reason}}',
    lanUnavailableHelp: 'Telefone und Tablets erreichen diesen Computer so lange nicht.',
    unreachable:
      'Andere Computer erreichen diesen Computer nicht. Möglicherweise blockiert eine Firewall Port {{port}}.',
    unreachableHelp: 'Bis dahin arbeitet er über ausgehende Verbindungen weiter.',
    publicNetwork:
      'Windows behandelt dieses Netzwerk als öffentlich. Die Firewall sperrt daher womöglich andere Computer, Tablets und Slicer aus.',
    publicNetworkHelp:
      'Wenn es das Netzwerk der Werkstatt ist: in Windows unter Einstellungen > Netzwerk und Internet das Netzwerk und dann „Privates Netzwerk“ wählen.',
    clockSkew: 'Die Uhr dieses Computers und die von {{name}} gehen um {{span}} auseinander.',
    clockSkewHelp: 'Die Uhr richtig stellen: Zeiten von Einträgen und Fälligkeiten hängen daran.',
    clockImplausible: {
      unset: 'Die Uhr von {{name}} ist nicht gestellt.',
      outvoted: 'Die Uhr von {{name}} weicht von denen der anderen Computer ab.',
      disputed:
        'Die Uhr von {{name}} weicht von der eines anderen Computers ab. Jede der beiden kann falsch gehen.',
      beforeRecords: 'Die Uhr von {{name}} steht vor dem letzten Eintrag der Werkstatt.',
      longAfterRecords:
        'Die Uhr von {{name}} steht fast ein Jahr oder mehr nach dem letzten Eintrag der Werkstatt.',
    },
    clockImplausibleHelp: 'Datum und Uhrzeit prüfen.',
    leaderClockHelp: 'Datum und Uhrzeit prüfen. Bis sie stimmen, startet nichts automatisch.',
    peerOutdated: 'Ein älteres PrintRaft läuft auf {{names}}.',
    peerOutdatedHelp: 'Das Update dort installieren. Kein Computer muss neu beitreten.',
    outdated: 'Auf diesem Computer läuft ein älteres PrintRaft als auf {{names}}.',
    outdatedHelp: 'PrintRaft hier aktualisieren.',
    diskLow: 'Die Festplatte ist fast voll: noch {{free}}.',
    diskLowHelp: 'Platz schaffen: Mit voller Festplatte speichert ein Computer nichts mehr.',
    diskFull: 'Die Festplatte ist voll.',
    diskFullHelp:
      'Platz schaffen, dann geht es von selbst weiter. Bis dahin lassen sich Drucke beobachten und pausieren.',
    diskStalled: 'Die Festplatte dieses Computers antwortet nicht.',
    diskStalledHelp:
      'Es geht weiter, sobald sie antwortet. Vielleicht blockiert ein Virenscanner oder Sicherungsprogramm eine Datei. Dauert das lange: den Computer neu starten und die Festplatte prüfen.',
    peerDiskStalled: 'Auf {{names}} antwortet die Festplatte nicht.',
    peerDiskStalledHelp: 'Bleibt das so: den Computer dort neu starten und die Festplatte prüfen.',
    behind: 'Dieser Computer ist zu weit im Rückstand, um Änderungen anzunehmen.',
    rejoining: 'Dieser Computer holt die Änderungen nach, die er verpasst hat.',
    rejoiningHelp: 'Es geht von selbst weiter; bis dahin an einem anderen Computer arbeiten.',
    behindHelp:
      'Es geht von selbst weiter; bis dahin an einem anderen Computer arbeiten. Passiert das oft, ist dieser Computer oder sein Netzwerk zu langsam.',
    forked:
      'Die anderen arbeiten ohne Änderungen weiter, die dieser Computer hat: Ein Datenordner wurde aus einer Sicherung zurückgeholt, oder ein Datenträger war beschädigt.',
    forkedHelp:
      'Jetzt hier alles exportieren und vergleichen. Dann diesen Computer an einem anderen entfernen und neu beitreten lassen.',
    rolledBack: 'Der Datenordner auf {{names}} wurde durch eine ältere Kopie ersetzt.',
    rolledBackHelp: 'Die anderen Computer einschalten. Bleibt der Abgleich aus, deren Warnungen prüfen.',
    diverged:
      'Gespeicherte Änderungen können fehlen, weil ein Datenordner zurückgeholt oder beschädigt wurde. {{name}} hat seine Daten in {{file}} aufbewahrt.',
    divergedHelp:
      'Die CSV-Datei daneben listet die Änderungen auf. Fehlende neu eingeben und danach diese Warnung entfernen.',
    lostChanges: 'Hier fehlen Änderungen, die bestätigt waren. Sie liegen noch auf {{names}}.',
    lostChangesHelp: 'Jetzt dort alles exportieren und vergleichen. Wie es weitergeht, steht dort.',
    recoveredElsewhere:
      'Die Werkstatt wurde auf {{name}} ohne diesen Computer wiederhergestellt. Änderungen von hier kommen dort nicht mehr an.',
    recoveredElsewhereHelp:
      'Bis ein Admin erneut beitritt oder getrennt bleibt, startet hier kein Druck, und Slicer werden abgewiesen.',
    recoveredTwice:
      'Die Werkstatt wurde auch auf {{name}} wiederhergestellt. Es gibt jetzt zwei getrennte Werkstätten.',
    recoveredTwiceHelp:
      'Bis ein Admin wählt, startet kein Druck. In der einen Werkstatt getrennt bleiben und ihr von jedem Computer der anderen erneut beitreten.',
    oldShopRunning: 'Auf {{names}} läuft noch die Werkstatt von vor der Wiederherstellung.',
    oldShopRunningHelp:
      'Änderungen von dort kommen hier nicht an. Dort erneut beitreten oder PrintRaft beenden.',
    originalRunning:
      'Diese Werkstatt stammt aus einer Sicherung, aber das Original läuft noch auf {{names}}.',
    originalRunningHelp:
      'Die beiden tauschen keine Änderungen aus, und beide könnten Drucke starten. Eine behalten und PrintRaft in der anderen beenden.',
    channelFailing: 'Nachrichten an {{name}} werden nicht zugestellt.',
    channelFailingHelp: 'Den Grund sehen Admins in den Einstellungen.',
    backupFailed: 'Die automatische Sicherung ist fehlgeschlagen. {{reason}}',
    backupFailedHelp:
      'Den Sicherungsordner prüfen oder einen anderen wählen. PrintRaft versucht es später erneut.',
    backupSameDisk:
      'Die Werkstatt und ihre Sicherungen liegen auf einem Datenträger und gingen zusammen verloren.',
    backupSameDiskHelp: 'Für die Sicherungen ein anderes Laufwerk oder einen Netzwerkordner wählen.',
    maySleep: 'Dieser Computer ist als „Immer an“ markiert, darf aber in den Ruhezustand gehen.',
    maySleepHelp: 'Abhilfe: in seinen Einstellungen „Wach bleiben“ einschalten.',
    noAutostart:
      'Dieser Computer ist als „Immer an“ markiert, aber PrintRaft startet nach einem Neustart nicht.',
    noAutostartHelp:
      'Abhilfe: in seinen Einstellungen „Beim Anmelden starten“ einschalten und die automatische Anmeldung einrichten.',
    folderMissing:
      'Der Datenordner dieses Computers wurde gelöscht oder verschoben: er kann nicht wieder mit seinen Daten starten.',
    folderMissingHelp:
      'Den Ordner zurücklegen oder eine Sicherung speichern, bevor PrintRaft hier beendet wird.',
  },
};
