export const errors = {
  diskFull: 'Die Festplatte, auf der der Datenordner {{directory}} liegt, ist voll.',
  notWritable: 'In den Datenordner {{directory}} lässt sich nicht schreiben.',
  notADirectory: 'Der Datenordner {{directory}} ist nicht zu gebrauchen: an seiner Stelle liegt eine Datei.',
  folderAccessFailed:
    'Der Zugriff auf den Datenordner {{directory}} ist fehlgeschlagen (Meldung des Systems: {{detail}}).',
  folderLocked: 'Der Datenordner {{directory}} ist in Gebrauch durch den Prozess {{pid}}.',
  repairFailed: 'Der Datenordner {{directory}} ist beschädigt und ließ sich nicht reparieren.',
  folderClosed: 'Der Datenordner {{directory}} ist geschlossen.',
  earlierWriteFailed:
    'Der Datenordner {{directory}} wird nicht mehr benutzt: ein früheres Schreiben schlug fehl.',
  voteLost:
    'Der Synchronisationsstand in {{directory}} ist beschädigt: dieser Computer muss mit neuer Kennung wieder beitreten.',
  logWriteLost:
    'Die Log-Datei {{path}} ließ sich nicht öffnen: die Festplatte behält nicht, was geschrieben wird.',
  startTimeUnknown: 'Die Startzeit dieses Prozesses ließ sich nicht ermitteln.',
  logDamaged: 'Die Log-Datei {{path}} {{detail}} (Byte {{offset}}).',
  snapshotDamaged: 'Die Datendatei {{path}} {{detail}}.',
  entriesMissing: 'In {{directory}} fehlen Einträge hinter der neuesten Datendatei.',
  damagedFilesAt: '{{detail}}. Die beschädigten Dateien liegen in {{directory}}.',
  previousDataAt: '{{detail}}. Die bisherigen Daten liegen in {{directory}}.',
  empty: 'ist leer',
  badLineChecksum: 'hat eine Zeile, die nicht zu ihrer Prüfsumme passt',
  outOfSequence: 'folgt nicht auf das, was davor liegt',
  entriesSkipped: 'lässt Einträge aus',
  truncatedLine: 'endet mitten in einer Zeile',
  badLineEnding: 'hat ein beschädigtes Ende der letzten Zeile',
  incomplete: 'ist unvollständig',
  badChecksum: 'passt nicht zur eigenen Prüfsumme',
  badFirstLine: 'hat eine beschädigte erste Zeile',
  nameMismatch: 'passt nicht zu ihrem Dateinamen',
  unterminatedLine: 'hat eine Zeile ohne Ende',
  resyncing: 'Die Daten hier wichen von denen der anderen Computer ab und werden von ihnen neu geholt.',
  diverged: 'Die Daten auf diesem Computer wichen von denen der anderen ab.',
  divergedAgain:
    'Die Daten in {{records}} wichen innerhalb eines Tages wieder von denen der anderen ab: der Speicher dieses Computers ist schuld oder PrintRaft. Was zuerst hier war, liegt in {{diverged}}.',
  newerEntry:
    'Die Werkstatt hat Änderungen eines neueren PrintRaft: bitte PrintRaft auf diesem Computer aktualisieren.',
  newerFile: '{{path}} stammt von einem neueren PrintRaft: bitte diesen Computer aktualisieren.',
  newerOwnFile: '{{path}} stammt von einem neueren PrintRaft: dieses hier aktualisieren.',
  unreadable: '{{path}} lässt sich nicht lesen.',
  notJson: '{{path}} ist beschädigt: das ist kein JSON.',
  damaged: '{{path}} ist beschädigt.',
  damagedAt: '{{path}} ist bei {{where}} beschädigt.',
  invalidContent: '{{path}} ist beschädigt: {{detail}}.',
  invalidContentAt: '{{path}} ist bei {{where}} beschädigt: {{detail}}.',
  obsoleteFormat:
    '{{path}} stammt von einer früheren, nie veröffentlichten PrintRaft-Version und bleibt unverändert. Mit jener Version alles exportieren und in eine neue Werkstatt importieren. Dafür den Ordner umbenennen oder mit --data DIR einen anderen wählen (die Demo mit --fresh starten).',
  upgradeFailed:
    '{{detail}}. Die Daten ließen sich nicht auf diese PrintRaft-Version umstellen und bleiben für die vorige Version unverändert.',
  upgradeUnfinished:
    '{{detail}}. Die Daten sind umgestellt und lassen sich mit der vorigen PrintRaft-Version nicht mehr öffnen. Diese Version schließt die Umstellung beim nächsten Start ab.',
  readerDamaged: '{{path}} fehlt oder ist beschädigt: PrintRaft neu installieren.',
  shopFileMissing:
    '{{directory}} enthält Werkstattdaten, aber shop.json fehlt: die Datei wiederherstellen oder ein anderes --data wählen.',
  recordsMissing:
    'Die Daten in {{directory}} sind weg: dieser Computer muss der Werkstatt neu beitreten, als neuer.',
  recordsNodeMismatch:
    'Die Daten in {{directory}} sind die eines anderen Computers („{{theirs}}“) und nicht die von „{{own}}“: zurücklegen, was zusammengehört.',
  recordsShopMismatch:
    'Die Daten in {{directory}} sind die einer anderen Werkstatt („{{theirs}}“), als die shop.json dort sagt („{{own}}“): zurücklegen, was zusammengehört.',
  identityMissing:
    'Die Kennung in {{path}} ist weg: die richtige zurücklegen oder der Werkstatt als neuer Computer beitreten.',
  identityMismatch:
    'Die Kennung in {{path}} ist die von „{{theirs}}“ und nicht die von „{{own}}“: die richtige zurücklegen oder der Werkstatt als neuer Computer beitreten.',
  noIdentity: 'Dieser Computer hat noch keine Kennung.',
  identityInvalid: '{{path}} gehört nicht zu diesem Computer oder ist beschädigt.',
  secretUnreadable: '{{path}} lässt sich nicht lesen oder nicht vor anderen verbergen.',
  secretUnwritable: '{{path}} lässt sich nicht schreiben oder nicht vor anderen verbergen.',
  certificateNotSaved: 'Das Zertifikat für HTTPS lässt sich nicht in {{path}} ablegen.',
  keyFileMissing: 'Es gibt keine Schlüsseldatei {{path}}.',
  notAKeyFile: '{{path}} ist keine Schlüsseldatei von PrintRaft.',
  keyFileTooLarge: '{{path}} ist keine Schlüsseldatei von PrintRaft: dafür ist sie zu groß.',
  keyFileNewer:
    'Die Schlüsseldatei {{path}} stammt von einem neueren PrintRaft: erst dieses hier aktualisieren.',
  keyFileDamaged: 'Die Schlüsseldatei {{path}} ist beschädigt: neu kopieren oder eine neue machen lassen.',
  keyFileUnreadable: 'Die Schlüsseldatei {{path}} lässt sich nicht lesen: {{reason}}.',
  permissionDenied: 'Zugriff verweigert',
  isFolder: 'es ist ein Ordner',
  shopExists:
    '{{directory}} enthält schon die Werkstatt „{{shop}}“: --create weglassen, um mit ihr fortzufahren, oder für eine neue Werkstatt ein anderes --data wählen.',
  memberMismatch:
    '{{directory}} gehört schon zu „{{member}}“ der Werkstatt „{{shop}}“; {{path}} und --node {{asked}} sagen etwas anderes.',
  unknownMember: '{{path}} hat kein Mitglied „{{member}}“; die Mitglieder sind {{ids}}.',
  stopping: 'PrintRaft wird gerade beendet.',
  starting: 'PrintRaft startet noch.',
  backupDamaged:
    'Diese Datei ist keine PrintRaft-Sicherung, oder sie ist unvollständig oder wurde verändert.',
  backupFileDamaged:
    '{{path}} ist beschädigt. Nach dem Löschen lässt sich die Sicherung ohne diese Datei wiederherstellen.',
  backupExists: '{{path}} gibt es schon. Bitte einen anderen Namen wählen.',
  backupOlder:
    'Diese Sicherung stammt von einer früheren PrintRaft-Version und ist zu alt, um sie hier wiederherzustellen. Die Sicherung aufbewahren und mit jener Version wiederherstellen. Ein Export von dort lässt sich hier importieren, aber ohne Verlauf, Dateien und Druckerverbindungen.',
  backupNewer:
    'Diese Sicherung stammt von einer neueren PrintRaft-Version. Zum Wiederherstellen PrintRaft aktualisieren.',
  backupFilesMissing:
    'Diese automatische Sicherung braucht den Ordner „files“ daneben. Bitte über ihren Pfad im Sicherungsordner wiederherstellen.',
  backupNeedsPassphrase: 'Diese Sicherung hat eine Passphrase. Bitte zum Wiederherstellen eingeben.',
  backupWrongPassphrase: 'Die Passphrase ist falsch.',
  backupKeyMissing:
    'Kein erreichbarer Computer kann die Geheimnisse der Werkstatt lesen. Stattdessen ohne Passphrase sichern.',
  backupNoShop: 'Dieser Computer hat noch keine Daten zum Sichern.',
  backupInUse:
    '{{path}} enthält schon eine Werkstatt. In einen neuen Datenordner wiederherstellen oder zuerst neu beginnen.',
  backupLocalOnly: 'Das geht nur am Computer selbst.',
  backupNeedsDialog: 'Bitte den Ort im Dialog der Desktop-App wählen.',
  backupBadFolder: 'Bitte den vollständigen Pfad eines Ordners außerhalb des Datenordners eingeben.',
  backupNotFound: '{{path}} wurde nicht gefunden. Bitte prüfen, ob das Laufwerk angeschlossen ist.',
  backupNotAllowed: 'PrintRaft darf {{path}} nicht verwenden.',
  backupDiskLow: 'Für {{path}} ist nicht genug Speicherplatz frei.',
  backupNotVerified:
    'Die Sicherung in {{path}} ließ sich nicht fehlerfrei zurücklesen. Bitte das Laufwerk prüfen.',
  backupFailed: '{{path}} ließ sich nicht verwenden ({{reason}}).',
  shopNotCreated: 'Eine Werkstatt ließ sich nicht gründen.',
  portInUse: 'Port {{port}} auf {{host}} ist von einem anderen Programm belegt.',
  httpListenFailed:
    'Weboberfläche und REST-API können auf {{host}}, Port {{port}}, nicht antworten: {{reason}}.',
  notLoopback:
    'Weboberfläche und REST-API antworten nur auf 127.0.0.1, localhost oder ::1, nicht auf {{host}}; --lan-http HOST:PORT öffnet sie für andere Geräte, mit HTTPS und einem Token für jedes Gerät.',
  portConflict:
    'Die Weboberfläche und die Verbindungen zu anderen Computern können nicht beide Port {{port}} benutzen.',
  noFreePort: 'Ab {{port}} ist kein Port frei.',
  listenFailedWithHint: '{{detail}}; mit {{flag}} HOST:PORT etwas anderes wählen.',
  peerListenFailed: 'Auf {{address}} lassen sich keine anderen Computer annehmen: {{reason}}.',
  addressInUse: 'der Port ist von einem anderen Programm belegt',
  portNotAllowed: 'dieser Benutzer darf diesen Port nicht benutzen',
  addressNotAvailable: 'dieser Computer hat diese Adresse nicht',
};
