import type { Translation } from '../language.ts';
import type { lobby as english } from '../en/lobby.ts';

export const lobby: Translation<typeof english> = {
  title: 'Einer Werkstatt beitreten',
  noShop: 'PrintRaft auf diesem Computer gehört noch zu keiner Werkstatt.',
  explained:
    'Eine Werkstatt sind die Drucker, das Filament und die Aufträge, um die man sich gemeinsam kümmert. Jeder Arbeitsplatz darin zeigt alles und kann alles ändern, und die Werkstatt läuft weiter, wenn einer von dreien ausgeschaltet ist.',
  name: {
    label: 'Name dieses Arbeitsplatzes',
    hint: 'So nennen ihn die anderen. Er lässt sich später ändern.',
    empty: 'Der Name darf nicht leer sein.',
    long: 'Der Name darf höchstens 80 Zeichen haben.',
    strange: 'Der Name darf keine Steuerzeichen enthalten.',
  },
  seen: {
    title: 'Werkstätten in diesem Netz',
    looking:
      'Suche läuft. Bisher ist keine Werkstatt zu sehen: Ist PrintRaft auf einem ihrer Arbeitsplätze offen, und ist dieser Computer im selben Netz?',
    join: 'Beitreten',
    joinShop: '{{shop}} beitreten',
    more: '{{names}} und {{count}} weitere',
    from_one: 'Ein Arbeitsplatz ist zu sehen, unter {{host}}',
    from_other: '{{count}} Arbeitsplätze sind zu sehen, einer unter {{host}}',
  },
  found: {
    title: 'Eine neue Werkstatt',
    label: 'Name einer neuen Werkstatt',
    hint: 'Sie beginnt leer, mit diesem Arbeitsplatz. Andere können ihr beitreten.',
    placeholder: 'Druckerei Nord',
    submit: 'Gründen',
    empty: 'Der Name der neuen Werkstatt darf nicht leer sein.',
    long: 'Der Name der neuen Werkstatt darf höchstens 80 Zeichen haben.',
    strange: 'Der Name der neuen Werkstatt darf keine Steuerzeichen enthalten.',
  },
  others: 'Andere Wege',
  invitation: {
    label: 'Einladung',
    hint: 'Ein Mitglied erstellt sie unter Werkstatt, Arbeitsplatz hinzufügen. Auch die ganze Nachricht lässt sich einfügen.',
    submit: 'Damit beitreten',
    empty: 'Die Einladung darf nicht leer sein.',
    none: 'In diesem Text steht keine Einladung: sie beginnt mit „PR1-“.',
    handed: 'Eine Einladung wurde übergeben. Sie wird erst mit „Damit beitreten“ benutzt.',
    handedNone: 'Das Übergebene ist keine Einladung: sie beginnt mit „PR1-“.',
  },
  address: {
    label: 'Adresse eines Arbeitsplatzes',
    hint: 'Wenn eine Werkstatt nicht zu sehen ist, etwa hinter einem Router. Sie steht dort unter Werkstatt.',
    submit: 'Dort anfragen',
    wrong: 'Die Adresse muss aussehen wie 192.168.1.7 oder cnc-pc:7100.',
  },
  underWay: {
    title: 'Beitritt',
    same: 'Ziffern sind gleich',
    back: 'Zurück',
    cancel: 'Abbrechen',
    digits: 'Die Ziffern {{digits}}',
    waiting: 'Warten, bis jemand an {{member}} zustimmt.',
    compare:
      'Auch {{member}} zeigt sechs Ziffern. Sind es dieselben? Dann dort zustimmen und hier bestätigen. Wenn nicht, abbrechen: jemand anderes könnte dazwischen sein.',
  },
  former: {
    title: 'Nicht mehr in der Werkstatt',
    goesOn:
      'Die Werkstatt läuft ohne ihn weiter. Seine eigene Kopie der Daten ist noch hier; um wieder einer Werkstatt beizutreten, wird sie beiseitegelegt.',
    ask: 'Neu anfangen …',
    over: 'Neu anfangen',
    description:
      'Die Daten der früheren Werkstatt kommen in einen eigenen Ordner neben den neuen. Nichts wird gelöscht. Danach kann dieser Arbeitsplatz einer Werkstatt beitreten oder eine gründen.',
    submit: 'Beiseitelegen und neu anfangen',
    cancel: 'Abbrechen',
  },
};
