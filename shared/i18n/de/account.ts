import type { Translation } from '../language.ts';
import type { account as english } from '../en/account.ts';

export const account: Translation<typeof english> = {
  name: 'Name',
  role: 'Rolle',
  save: 'Speichern',
  owner: 'Admin',
  signedInAs: 'Angemeldet als {{name}}',
  workingAs: 'Hier arbeitet {{name}}',
  who: 'Wer arbeitet hier?',
  nobody: 'Niemand',
  signOut: 'Abmelden',
  lock: 'Sperren oder Person wechseln',
  notSignedOut: 'Die Anmeldung besteht weiter, weil der Computer nicht antwortet.',
  unreachable: 'Der Computer antwortet nicht.',
  outcomeUnknown:
    'Die Änderung wurde nicht bestätigt. Vor einem neuen Versuch prüfen, ob sie gespeichert wurde.',
  retryIn_one: 'Zu viele Versuche. In einer Minute noch einmal versuchen.',
  retryIn_other: 'Zu viele Versuche. In {{count}} Minuten noch einmal versuchen.',
  noAuth: {
    label: 'Anmeldung ist aus',
    text: 'Voller Zugriff an diesem Computer.',
  },
  signIn: {
    title: 'Bei PrintRaft anmelden',
    submit: 'Anmelden',
    choose: 'Den eigenen Namen wählen.',
    token: 'Token oder Link',
    useToken: 'Token oder Link verwenden',
    back: 'Andere Person wählen',
    forgotten: 'Passwort oder PIN vergessen?',
    help: {
      link: '<code>printraft open</code> ausführen (im Projektordner: <code>npm run printraft -- open</code>), um einen Anmeldelink zu erhalten, oder den Inhalt von <code>api-token</code> aus dem Datenordner einfügen. Laufen hier mehrere Computer, <code>--http {{host}}</code> anhängen.',
      pair: 'Am Computer die Einstellungen öffnen, „Tablet koppeln“ wählen und den QR-Code mit diesem Gerät scannen.',
      reset:
        'Ein Admin kann beides in den Einstellungen unter „Personen“ neu setzen. Kann sich kein Admin anmelden, hilft ein Browser am Computer: <code>printraft open</code> ausführen oder mit dem Token aus <code>api-token</code> im Datenordner anmelden.',
    },
  },
  password: {
    label: 'Passwort',
    use: 'Passwort verwenden',
    change: 'Passwort ändern',
    resetFor: 'Passwort von {{name}} ändern',
    description: 'Browser, die mit dem alten Passwort angemeldet sind, werden abgemeldet.',
    current: 'Aktuelles Passwort',
    new: 'Neues Passwort',
    repeat: 'Passwort wiederholen',
    hint: 'Mindestens {{least}} Zeichen.',
  },
  pin: {
    label: 'PIN',
    use: 'PIN verwenden',
    change: 'PIN ändern',
    resetFor: 'PIN von {{name}} ändern',
    description: 'Zum Entfernen die neue PIN leer lassen.',
    current: 'Aktuelle PIN',
    new: 'Neue PIN',
    repeat: 'PIN wiederholen',
    hint: 'Optional. 4 bis 8 Ziffern, für den schnellen Wechsel in der Desktop-App.',
  },
  permissions: {
    shop: { view: 'die Werkstatt ansehen' },
    account: { edit: 'das eigene Passwort oder die PIN ändern' },
    jobs: {
      submit: 'Aufträge anlegen oder ändern',
      manage: 'die Warteschlange oder fremde Aufträge verwalten',
      approve: 'Aufträge freigeben',
    },
    files: {
      upload: 'Dateien hochladen',
      download: 'Dateien herunterladen',
      manage: 'Dateien ändern oder löschen',
    },
    prints: { control: 'Drucke steuern' },
    printers: { manage: 'Drucker verwalten' },
    filament: { manage: 'Filament verwalten' },
    activity: { undo: 'Änderungen rückgängig machen' },
    data: { import: 'Daten importieren', export: 'Daten exportieren' },
    settings: { manage: 'Einstellungen ändern' },
    access: {
      manage: 'Personen, Tokens oder den LAN-Zugriff verwalten',
      disable: 'die Anmeldung ausschalten',
    },
    backups: { manage: 'Sicherungen verwalten' },
    secrets: { manage: 'Zugangsdaten verwalten' },
    workstations: { manage: 'Computer verwalten' },
  },
  roleHints: {
    admin: 'Darf alles, auch Personen, Tokens und Computer verwalten.',
    operator: 'Bedient die Drucker und verwaltet alle Aufträge, Filamente und Dateien.',
    submitter: 'Sieht nur eine Seite, um Drucke einzureichen und die eigenen zu verfolgen.',
    viewer: 'Sieht die Werkstatt, kann aber nichts ändern.',
  },
  people: {
    self: '{{name}} (angemeldet)',
    edit: '{{name}} bearbeiten',
    noAccess: 'Braucht zum Anmelden ein Passwort oder eine PIN',
    off: {
      name: 'Wer hier arbeitet',
      description: 'Alle wählen in der Seitenleiste ihren Namen, damit der Verlauf zeigt, wer was getan hat.',
    },
    on: { name: 'Alle melden sich an', description: 'Die Rolle bestimmt, was eine Person darf.' },
    signIn: {
      name: 'Die Anmeldung ist aus',
      description:
        'Mit Anmeldung erhält jede Person eine Rolle, etwa damit eine Schulklasse nur Drucke einreichen kann.',
    },
    first: {
      title: 'Anmeldung einschalten',
      description:
        'Zuerst sich selbst als Admin eintragen. An anderen Computern wird die App gesperrt, bis sich jemand anmeldet.',
      submit: 'Anmeldung einschalten',
    },
    add: {
      title: 'Neue Person',
      description:
        'Ein Passwort, eine PIN oder beides festlegen. Für die Anmeldung im Browser ist ein Passwort nötig.',
      submit: 'Person hinzufügen',
    },
  },
  removeUser: {
    title: '{{name}} entfernen?',
    description:
      'Die Person wird überall abgemeldet. Ihre Aufträge, ihr Verlauf und von ihr erstellte Tokens bleiben erhalten.',
    submit: 'Person entfernen',
  },
  approval: {
    name: 'Freigabe verlangen',
    description: 'Eingereichte Aufträge können erst starten, wenn sie freigegeben wurden.',
    pending: 'Wartet auf Freigabe',
    declined: 'Abgelehnt',
    submittedBy: 'Eingereicht von {{name}}',
    approve: 'Freigeben',
    decline: 'Auftrag ablehnen',
    declineTitle: 'Auftrag {{job}} ablehnen?',
    declineDescription: 'Der Auftrag wird nicht gedruckt. Wer ihn eingereicht hat, sieht den Grund.',
    reason: 'Grund',
  },
  tokens: {
    title: 'API-Zugriff',
    name: 'API-Tokens',
    description: 'Für Skripte, andere Programme und gekoppelte Tablets.',
    create: 'Neuer Token',
    before: 'Der Verlauf zeigt den Namen des Tokens bei seinen Änderungen.',
    scope: 'Berechtigung',
    submit: 'Token erstellen',
    after: 'Den Token jetzt kopieren. Er wird nicht noch einmal angezeigt.',
    copy: 'Kopieren',
  },
  revokeToken: {
    label: '{{name}} widerrufen',
    title: '{{name}} widerrufen?',
    description:
      'Alles, was diesen Token verwendet, verliert den Zugriff auf alle Computer. Das lässt sich nicht rückgängig machen.',
    submit: 'Widerrufen',
  },
  v1: {
    name: 'Ursprüngliche API',
    description:
      'Jedes Programm an einem Computer darf über /api/v1 ohne Token Einträge lesen und führen. Drucker steuern kann es nicht.',
  },
  tablets: {
    title: 'Handys und Tablets',
    description: 'Gilt nur für diesen Computer.',
    lan: 'LAN-Zugriff',
    lanDescription: 'Tablets, Telefone und andere Computer im Netzwerk können sich im Browser anmelden.',
    overridden: 'Mit --lan-http eingeschaltet und hier nicht änderbar.',
    remote: 'Nur am Computer selbst änderbar.',
    port: 'Port',
    changePort: 'Port ändern',
    portDescription: 'Der Port gehört zur Adresse, daher die Tablets danach neu koppeln.',
    address: 'Adresse',
    fingerprint: 'Fingerabdruck des Zertifikats (SHA-256)',
    create: 'Tablet koppeln',
    before: 'Das Tablet erhält einen eigenen API-Token. Wird er widerrufen, ist es abgemeldet.',
    submit: 'QR-Code anzeigen',
    after:
      'Den Code mit dem Tablet scannen. Wer ihn hat, kann sich anmelden. Er wird nicht noch einmal angezeigt.',
    qr: 'QR-Code des Kopplungslinks',
    warning:
      'Der Browser warnt vor dem Zertifikat. Nur fortfahren, wenn sein SHA-256-Fingerabdruck so lautet:',
  },
};
