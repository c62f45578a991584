import type { Translation } from '../language.ts';
import type { onboarding as english } from '../en/onboarding.ts';

export const onboarding: Translation<typeof english> = {
  title: 'Willkommen bei PrintRaft',
  name: {
    label: 'Name dieses Computers',
    hint: 'So nennen ihn die anderen Computer. Er lässt sich später ändern.',
    invalid: 'Bis zu 80 Buchstaben, Ziffern oder Symbole verwenden.',
  },
  discovered: {
    title: 'Werkstätten in diesem Netz',
    searching: 'Suche läuft. PrintRaft muss auf einem anderen Computer in diesem Netz laufen.',
    join: 'Beitreten',
    joinShop: '{{shop}} beitreten',
    more: '{{names}} und {{count}} weitere',
    from_one: '1 Computer unter {{host}} gefunden',
    from_other: '{{count}} Computer gefunden, einer unter {{host}}',
  },
  create: {
    label: 'Name der Werkstatt',
    hint: 'Ein Computer genügt. Weitere können später beitreten.',
    unnamed: 'Meine Werkstatt',
    submit: 'Werkstatt gründen',
  },
  join: { question: 'Gibt es schon eine Werkstatt auf einem anderen Computer?', open: 'Einer beitreten' },
  invitation: {
    label: 'Einladung',
    hint: 'Sie wird in der Werkstatt unter Einstellungen > Computer erstellt. Auch die ganze Nachricht lässt sich einfügen.',
    submit: 'Einladung nutzen',
    none: 'In diesem Text steht keine Einladung: sie beginnt mit „PR1-“.',
    received: 'Einladung erhalten. Zum Beitreten „Einladung nutzen“ wählen.',
    missingFromLink: 'Der Link enthält keine Einladung. Einladungen beginnen mit „PR1-“.',
  },
  address: {
    label: 'Adresse eines ihrer Computer',
    hint: 'Werkstatt nicht aufgeführt? Die Adressen stehen unter Einstellungen > Computer.',
    submit: 'Verbinden',
    invalid: 'Die Adresse muss aussehen wie 192.168.1.7 oder cnc-pc:7100.',
  },
  joining: {
    title: 'Beitritt',
    same: 'Codes stimmen überein',
    back: 'Zurück',
    cancel: 'Abbrechen',
    digits: 'Prüfcode {{digits}}',
    waiting: 'Warten, bis jemand an {{member}} zustimmt.',
    compare:
      'Zeigt {{member}} denselben Code? Dann dort zulassen und hier bestätigen. Andernfalls abbrechen: Die Verbindung wird möglicherweise abgefangen.',
  },
  former: {
    title: 'Nicht mehr in der Werkstatt',
    shopContinues:
      'Die Werkstatt läuft ohne diesen Computer weiter. Seine lokalen Daten werden beim Neuanfang archiviert.',
    ask: 'Neu anfangen …',
    startOver: 'Neu anfangen',
    description:
      'Die Daten der früheren Werkstatt kommen in einen eigenen Ordner neben den neuen. Nichts wird gelöscht. Danach kann dieser Computer einer Werkstatt beitreten oder eine gründen.',
    submit: 'Archivieren und neu anfangen',
  },
};
