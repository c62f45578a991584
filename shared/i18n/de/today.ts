import type { Translation } from '../language.ts';
import type { today as english } from '../en/today.ts';

export const today: Translation<typeof english> = {
  list: 'Zu erledigen',
  counts: {
    trouble_one: '1 Störung',
    trouble_other: '{{count}} Störungen',
    task_one: '1 zu tun',
    task_other: '{{count}} zu tun',
    notice_one: '1 für später',
    notice_other: '{{count}} für später',
  },
  calm: 'Nichts zu tun',
  nothingUrgent: 'Nichts Dringendes',
  done: 'Erledigt',
  since: 'steht <since/>',
  bring: '{{filament}} mitbringen',
  bringFrom: '{{filament}} mitbringen ({{place}})',
  noSpare: 'Keine weitere Spule {{filament}} erfasst',
  then: 'Danach: {{steps}}',
  moreModels_one: '1 weiteres Modell wartet aus demselben Grund',
  moreModels_other: '{{count}} weitere Modelle warten aus demselben Grund',
  more_one: '1 weiteren Eintrag anzeigen',
  more_other: 'Mehr anzeigen ({{count}})',
  finishing: 'Als Nächstes fertig',
  left: 'noch {{duration}}',
  soon: 'Gleich fertig',
};
