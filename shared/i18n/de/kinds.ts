import type { Translation } from '../language.ts';
import type { kinds as english } from '../en/kinds.ts';

export const kinds: Translation<typeof english> = {
  the: {
    filament: 'Das Filament',
    spool: 'Die Spule',
    printer: 'Der Drucker',
    job: 'Der Auftrag',
    print: 'Der Druck',
    file: 'Die Datei',
    activity: 'Der Eintrag',
    user: 'Die Person',
    token: 'Das Token',
  },
  a: {
    filament: 'ein Filament',
    spool: 'eine Spule',
    printer: 'einen Drucker',
    job: 'einen Auftrag',
    print: 'einen Druck',
    file: 'eine Datei',
    activity: 'einen Eintrag',
    user: 'eine Person',
    token: 'ein Token',
  },
  no: {
    filament: 'kein Filament',
    spool: 'keine Spule',
    printer: 'keinen Drucker',
    job: 'keinen Auftrag',
    print: 'keinen Druck',
    file: 'keine Datei',
    activity: 'keinen Eintrag',
    user: 'keine Person',
    token: 'kein Token',
  },
  another: { printer: 'einen anderen Drucker', spool: 'eine andere Spule' },
  which: {
    printer: 'welcher Drucker',
    spool: 'welche Spule',
    print: 'welcher Druck',
    tool: 'welches Material',
  },
  role: { admin: 'Admin', operator: 'Bediener', submitter: 'Auftraggeber', viewer: 'Betrachter' },
  status: { Queued: 'wartend', Running: 'im Druck', Done: 'fertig', Cancelled: 'abgebrochen' },
};
