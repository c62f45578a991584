import type { Translation } from '../language.ts';
import type { settings as english } from '../en/settings.ts';

export const settings: Translation<typeof english> = {
  title: 'Einstellungen',
  all: 'Alle Einstellungen',
  sections: {
    general: 'Allgemein',
    people: 'Personen',
    notifications: 'Benachrichtigungen',
    integrations: 'Verbindungen',
    slicing: 'Slicen',
    computers: 'Computer',
    backups: 'Sicherung und Daten',
    about: 'Über PrintRaft',
  },
  data: {
    title: 'Import und Export',
    description:
      'Alles als eine Datei für andere Programme exportieren; ein Export ist keine Sicherung. Importieren lassen sich CSV-Dateien, Exporte aus Spoolman und vollständige Exporte (ohne Verlauf).',
    everything: 'Alles exportieren (JSON)',
  },
  shop: {
    title: 'Werkstatt-Einstellungen',
    description: 'Gelten für alle Computer.',
    printerControl: 'Druckersteuerung',
    printerControlDescription:
      'Ist sie aus, werden verbundene Drucker nur überwacht. Nichts wird hochgeladen, gestartet oder gestoppt.',
    anyColourDescription:
      'Aufträge dürfen in einer anderen Farbe als in ihrer Datei gedruckt werden. Eine von Hand gewählte Farbe bleibt erforderlich.',
    timeZone: 'Zeitzone',
    timeZoneDescription:
      'Ein Auftrag mit Fälligkeitsdatum ist nach Mitternacht in dieser Zeitzone überfällig. Bestehende Termine verschieben sich nicht.',
    save: 'Speichern',
    saved: 'Gespeichert',
  },
  appearance: {
    title: 'Darstellung',
    description: 'Gilt nur für dieses Gerät.',
    theme: 'Farben',
    themeDescription: 'Hell oder dunkel, oder wie im System.',
    system: 'Systemstandard',
    light: 'Hell',
    dark: 'Dunkel',
    language: 'Sprache',
    languageDescription: 'Die Sprache dieses Fensters.',
    languageDescriptionApp: 'Die Sprache des Fensters, seiner Menüs, des Infobereichs und der Mitteilungen.',
    en: 'English',
    de: 'Deutsch',
  },
  notices: {
    title: 'Mitteilungen',
    description:
      'Erscheinen, wenn PrintRaft im Hintergrund läuft und das System es erlaubt. macOS kann sie einer unsignierten App verweigern; dann hüpft das Symbol im Dock.',
    finished: 'Fertige Drucke',
    finishedDescription: 'Wenn ein Druck fertig ist, wer auch immer das eingetragen hat.',
    low: 'Knappe Spulen',
    lowDescription: 'Wenn auf einer Spule nur noch wenig ist.',
    attention: 'Störungen',
    attentionDescription:
      'Ein Druck scheitert oder pausiert, oder ein Drucker oder Computer hat ein Problem.',
    joinRequest: 'Beitrittsanfragen',
    joinRequestDescription: 'Wenn ein anderer Computer in die Werkstatt aufgenommen werden möchte.',
    readOnly: 'Schreibschutz',
    readOnlyDescription:
      'Wenn nichts geändert werden kann, weil zu wenige Computer laufen, und wenn es wieder geht.',
    summary: 'Zusammenfassungen',
    summaryDescription: 'Viele Drucke und Spulen auf einmal, in einer Mitteilung.',
  },
  login: {
    title: 'Start und Ruhezustand',
    awake: 'Wach bleiben',
    awakeDescription:
      'Dieser Computer bleibt wach, solange Drucker ihn brauchen, oder dauerhaft, wenn er als „Immer an“ markiert ist. Der Bildschirm darf ausgehen. Zuklappen, ein Neustart für Updates oder ein leerer Akku beenden ihn trotzdem.',
    name: 'Beim Anmelden starten',
    description: 'Der Computer läuft, sobald sich jemand anmeldet, im Infobereich und ohne Fenster.',
    sources:
      'Nur ein installiertes PrintRaft kann beim Anmelden starten; dieses wurde aus dem Quelltext gestartet.',
    everybody:
      'Bei der Installation wurde das für alle an diesem Computer eingestellt. Umschalten lässt es sich in den Einstellungen des Systems unter Apps, Autostart.',
    approve: 'macOS wartet auf Zustimmung: Systemeinstellungen, Allgemein, Anmeldeobjekte.',
  },
  about: {
    title: 'Über PrintRaft',
    version: 'Version',
    records: 'Datenordner',
    diagnostics: 'Diagnose',
    diagnosticsDescription:
      'Version, Zustand und die letzten Protokollzeilen zur Fehlersuche. Schlüssel, Einladungen und Adressen sind nicht enthalten.',
    copy: 'Diagnose kopieren',
    copied: 'In die Zwischenablage kopiert.',
    logs: 'Protokoll',
    logsDescription:
      'Was PrintRaft zuletzt gemeldet hat: bis zu 5 MB in einem Ordner, ohne Schlüssel und Einladungen.',
    open: 'Protokoll öffnen',
    licences: 'Lizenzen von Drittanbietern',
    licencesDescription: 'Die Open-Source-Software, die in PrintRaft enthalten ist.',
    showLicences: 'Lizenzen anzeigen',
    licencesFailed: 'Die Lizenzen konnten nicht geladen werden. Bitte die Seite neu laden.',
  },
  join: {
    member:
      'Dieser Computer gehört schon zu {{shop}}. Die Einladung ist für einen, der zu keiner Werkstatt gehört.',
  },
  problem: {
    kept: 'Es gilt, bis PrintRaft beendet wird, konnte aber nicht gespeichert werden: {{reason}}.',
    login: 'Das Starten beim Anmelden wurde nicht geändert: {{reason}}.',
    copy: 'Es wurde nichts kopiert: {{reason}}.',
    open: 'Der Ordner ließ sich nicht öffnen: {{reason}}.',
    slicer: 'Der Slicer ließ sich nicht starten: {{reason}}.',
    noSlicer: 'Dieser Slicer ist auf diesem Computer nicht mehr installiert.',
    notProgram: 'Diese Datei ist kein Programm. Bitte den Slicer selbst wählen.',
    network: 'Die Netzwerkeinstellungen ließen sich nicht öffnen: {{reason}}.',
    unreached: 'Nicht ausgeführt: Die App antwortet nicht.',
    tooOften: 'Zu viele Anfragen. In einer Minute noch einmal versuchen.',
  },
};
