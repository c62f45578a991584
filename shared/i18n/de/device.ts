export const device = {
  title: 'PrintRaft: Gerät verbinden',
  heading: 'Dieses Gerät hat noch keinen Zugriff',
  explained:
    'Nur registrierte Geräte können sich verbinden. Am Arbeitsplatz {{command}} ausführen und den angezeigten Link auf diesem Gerät öffnen oder den Token unten einfügen.',
  token: 'Token',
  submit: 'Dieses Gerät verbinden',
  noScript: 'PrintRaft benötigt JavaScript.',
  moment: 'Wird verbunden …',
  silent: 'Der Arbeitsplatz antwortet nicht.',
  unknown:
    'Der Token ist ungültig. Am Arbeitsplatz printraft devices add NAME ausführen und den angezeigten Link auf diesem Gerät öffnen.',
  tooMany: 'Zu viele Fehlversuche. In einer Minute noch einmal versuchen.',
};
