/** The Settings screen. */
export const settings = {
  title: 'Settings',
  all: 'All settings',
  sections: {
    general: 'General',
    people: 'People',
    notifications: 'Notifications',
    integrations: 'Connections',
    slicing: 'Slicing',
    computers: 'Computers',
    backups: 'Backups and data',
    about: 'About',
  },
  data: {
    title: 'Import and export',
    description:
      'Export everything as one file for another tool; an export is not a backup. Import CSV files, Spoolman exports and full exports (without history).',
    everything: 'Export everything (JSON)',
  },
  shop: {
    title: 'Shop settings',
    description: 'Shared by all computers.',
    printerControl: 'Printer control',
    printerControlDescription:
      'When off, connected printers are only monitored. Nothing is uploaded, started or stopped.',
    anyColourDescription:
      'Jobs may print in another colour than their file’s. A colour that a person chose is still required.',
    timeZone: 'Time zone',
    timeZoneDescription:
      'A job that is due on a date is late after midnight in this time zone. Existing deadlines do not move.',
    save: 'Save',
    saved: 'Saved',
  },
  appearance: {
    title: 'Appearance',
    description: 'Applies to this device only.',
    theme: 'Theme',
    themeDescription: 'Choose light or dark, or follow the system setting.',
    system: 'System default',
    light: 'Light',
    dark: 'Dark',
    language: 'Language',
    languageDescription: 'The language of this window.',
    languageDescriptionApp: 'The language of the window, its menus, the tray and notifications.',
    /** Each language is listed by its own name, so that its speakers can find it. */
    en: 'English',
    de: 'Deutsch',
  },
  notices: {
    title: 'Notifications',
    description:
      'Shown when PrintRaft is in the background, if the system allows it. macOS may refuse them for an unsigned app; the Dock icon then bounces instead.',
    finished: 'Finished prints',
    finishedDescription: 'When anyone marks a print as done.',
    low: 'Low spools',
    lowDescription: 'When a spool is running low.',
    attention: 'Trouble',
    attentionDescription: 'A print fails or pauses, or a printer or computer has a problem.',
    joinRequest: 'Join requests',
    joinRequestDescription: 'When another computer asks to join the shop.',
    readOnly: 'Read-only status',
    readOnlyDescription:
      'When the shop becomes read-only because too few computers are online, and when it recovers.',
    summary: 'Summaries',
    summaryDescription: 'Combine several print and spool updates into one notification.',
  },
  login: {
    title: 'Startup and sleep',
    awake: 'Stay awake',
    awakeDescription:
      'Keep this computer awake while printers depend on it, or at all times if it is marked “Always on”. Its screen can still turn off. Closing the lid, a restart for updates or an empty battery still stops it.',
    name: 'Start at login',
    description: 'Start PrintRaft in the system tray when you log in.',
    sources: 'Only available when PrintRaft is installed. This copy is running from source.',
    everybody:
      'The installer turned this on for all users. Change it in the system settings under Apps > Startup.',
    approve: 'Allow PrintRaft in macOS under System Settings > General > Login Items.',
  },
  about: {
    title: 'About PrintRaft',
    version: 'Version',
    records: 'Data folder',
    diagnostics: 'Diagnostics',
    diagnosticsDescription:
      'Version, status and recent log lines for troubleshooting. Keys, invitations and addresses are not included.',
    copy: 'Copy diagnostics',
    copied: 'Copied to clipboard.',
    logs: 'Logs',
    logsDescription: 'Up to 5 MB of recent logs. Keys and invitations are not included.',
    open: 'Open logs',
    licences: 'Third-party licences',
    licencesDescription: 'The open-source software that PrintRaft includes.',
    showLicences: 'Show licences',
    licencesFailed: 'Could not load the licences. Reload the page and try again.',
  },
  join: {
    member:
      'This computer is already part of {{shop}}. Use the invitation on a computer that has not joined a shop.',
  },
  problem: {
    kept: 'This setting applies until you quit PrintRaft, but could not be saved: {{reason}}.',
    login: 'Start at login was not changed: {{reason}}.',
    copy: 'Could not copy: {{reason}}.',
    open: 'The folder could not be opened: {{reason}}.',
    slicer: 'The slicer could not be started: {{reason}}.',
    noSlicer: 'This slicer is no longer installed on this computer.',
    notProgram: 'This file is not a program. Choose the slicer itself.',
    network: 'The network settings could not be opened: {{reason}}.',
    unreached: 'The app is not responding.',
    tooOften: 'Too many requests. Try again in a minute.',
  },
} as const;
