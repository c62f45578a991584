import type { Translation } from '../language.ts';
import type { updates as english } from '../en/updates.ts';

export const updates: Translation<typeof english> = {
  title: 'Updates',
  feed: 'Update-Adresse',
  feedDescription: 'Hier erscheinen neue Versionen. Die Adresse kennt, wer PrintRaft bereitgestellt hat.',
  invalidFeed:
    'Eine Update-Adresse eingeben, die mit https:// beginnt und weder Passwort noch Parameter enthält.',
  enabled: 'Updates automatisch herunterladen',
  enabledDescription: 'Gilt für diesen Computer. Neu gestartet wird erst auf Wunsch.',
  installed: 'PrintRaft {{version}}',
  consent: {
    question: 'Updates von {{host}} beziehen?',
    detail:
      'PrintRaft fragt {{feed}} nach neuen Versionen und lädt nur solche, die der Herausgeber signiert hat.',
    agree: 'Updates einschalten',
  },
  notice: {
    title: 'PrintRaft {{version}} ist bereit zur Installation',
    body: 'Ein Admin kann es in den Einstellungen installieren.',
  },
  actions: {
    check: 'Jetzt suchen',
    restart: 'Neu starten und aktualisieren',
    restartNow: 'Trotzdem neu starten',
    cancel: 'Abbrechen',
  },
  phase: {
    unsupported: 'Diese Kopie kann sich nicht selbst aktualisieren. Neue Versionen von Hand installieren.',
    off: 'Updates sind ausgeschaltet.',
    idle: 'Noch nicht gesucht.',
    checking: 'Updates werden gesucht …',
    current: 'Die neueste Version ist installiert.',
    downloading: 'Version {{version}} wird heruntergeladen … {{percent}} %',
    manual: 'Version {{version}} lässt sich hier nicht installieren. Bitte von Hand installieren.',
    ready: 'Version {{version}} ist bereit. Drucke laufen während des Neustarts weiter.',
    restarting: 'Neustart für Version {{version}} …',
  },
  waiting: {
    turn: 'Wartet, bis {{names}} aktualisiert ist. Ein sofortiger Neustart kann die Werkstatt anhalten.',
    offline: 'Wartet auf {{names}}. Ein sofortiger Neustart würde die Werkstatt anhalten.',
    unsettled:
      'Wartet, bis die anderen Computer übernehmen können. Ein sofortiger Neustart kann die Werkstatt anhalten.',
  },
  failed: {
    check: 'Die Suche nach Updates ist fehlgeschlagen. Adresse und Internetverbindung prüfen.',
    signature:
      'Das Update hat keine gültige Signatur und wurde abgelehnt. Adresse und Datum dieses Computers prüfen.',
    withdrawn: 'Diese Version wird nicht mehr angeboten. Es wurde nichts geändert.',
    download: 'Das Update ließ sich nicht herunterladen. Es wurde nichts geändert.',
    checksum: 'Der Download passte nicht zu seiner Prüfsumme und wurde gelöscht. Es wurde nichts geändert.',
    install: 'Das Update ließ sich nicht installieren. Erneut versuchen oder von Hand installieren.',
  },
};
