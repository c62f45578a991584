import type { Translation } from '../language.ts';
import type { onboarding as english } from '../en/onboarding.ts';

export const onboarding: Translation<typeof english> = {
  title: 'Willkommen bei PrintRaft',
  noShop: 'PrintRaft auf diesem Computer gehört noch zu keiner Werkstatt.',
  explained:
    'Eine Werkstatt sind die Drucker, das Filament und die Aufträge, um die man sich gemeinsam kümmert. Jeder Arbeitsplatz darin zeigt alles und kann alles ändern, und die Werkstatt läuft weiter, wenn einer von dreien ausgeschaltet ist.',
  name: {
    label: 'Name dieses Arbeitsplatzes',
    hint: 'Der Name, den andere Computer sehen. Er lässt sich später ändern.',
    empty: 'Der Name darf nicht leer sein.',
    long: 'Der Name darf höchstens 80 Zeichen haben.',
    controls: 'Der Name darf keine Steuerzeichen enthalten.',
  },
  discovered: {
    title: 'Werkstätten in diesem Netz',
    searching:
      'Suche läuft. Bisher ist keine Werkstatt zu sehen. Auf dem ersten Computer unten eine neue anlegen. Sonst prüfen, ob PrintRaft auf einem anderen Arbeitsplatz im selben Netz läuft.',
    join: 'Beitreten',
    joinShop: '{{shop}} beitreten',
    more: '{{names}} und {{count}} weitere',
    from_one: '1 Arbeitsplatz unter {{host}} gefunden',
    from_other: '{{count}} Arbeitsplätze gefunden, einer unter {{host}}',
  },
  create: {
    title: 'Neue Werkstatt gründen',
    label: 'Name der Werkstatt',
    hint: 'Sie beginnt leer, mit diesem Arbeitsplatz. Andere können ihr beitreten.',
    placeholder: 'z. B. Druckerei Nord',
    submit: 'Gründen',
    empty: 'Der Name der neuen Werkstatt darf nicht leer sein.',
    long: 'Der Name der neuen Werkstatt darf höchstens 80 Zeichen haben.',
    controls: 'Der Name der neuen Werkstatt darf keine Steuerzeichen enthalten.',
  },
  others: 'Weitere Möglichkeiten',
  invitation: {
    label: 'Einladung',
    hint: 'Ein Mitglied erstellt sie unter Werkstatt, Arbeitsplatz hinzufügen. Auch die ganze Nachricht lässt sich einfügen.',
    submit: 'Einladung nutzen',
    empty: 'Die Einladung darf nicht leer sein.',
    none: 'In diesem Text steht keine Einladung: sie beginnt mit „PR1-“.',
    received: 'Einladung erhalten. Zum Beitreten „Einladung nutzen“ wählen.',
    missingFromLink: 'Der Link enthält keine Einladung. Einladungen beginnen mit „PR1-“.',
  },
  address: {
    label: 'Adresse eines Arbeitsplatzes',
    hint: 'Werkstatt nicht aufgeführt? Die IP-Adresse von ihrer Seite „Computer“ eingeben.',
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
      'Die Werkstatt läuft ohne diesen Arbeitsplatz weiter. Seine lokalen Daten werden beim Neuanfang archiviert.',
    ask: 'Neu anfangen …',
    startOver: 'Neu anfangen',
    description:
      'Die Daten der früheren Werkstatt kommen in einen eigenen Ordner neben den neuen. Nichts wird gelöscht. Danach kann dieser Arbeitsplatz einer Werkstatt beitreten oder eine gründen.',
    submit: 'Archivieren und neu anfangen',
  },
};
