import type { Translation } from '../language.ts';
import type { lanErrors as english } from '../en/lan-errors.ts';

export const lanErrors: Translation<typeof english> = {
  portInUse: 'Port {{port}} wird von einem anderen Programm verwendet. Bitte einen anderen Port wählen.',
  portNotAllowed:
    'Dieses Konto darf Port {{port}} nicht verwenden. Bitte einen anderen Port über 1023 wählen.',
  cannotStart: 'Der LAN-Zugriff ließ sich auf Port {{port}} nicht starten. Details stehen im Protokoll.',
  notSaved: 'Die Einstellung ließ sich nicht speichern. Bitte prüfen, ob der Datenträger voll ist.',
  overridden:
    'Der LAN-Zugriff ist durch --lan-http oder PRINTRAFT_LAN_HTTP festgelegt. Zum Ändern ohne diese Angabe neu starten.',
};
