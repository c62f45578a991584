import type { Translation } from '../language.ts';
import type { authErrors as english } from '../en/auth-errors.ts';

export const authErrors: Translation<typeof english> = {
  wrongSignIn: 'Der Name oder das Passwort ist falsch.',
  wrongPassword: 'Das Passwort ist falsch.',
  wrongPin: 'Die PIN ist falsch.',
  accessHeld:
    'Diese Werkstatt wurde aus einer Sicherung wiederhergestellt, und ihre Personen und Tokens sind noch nicht geprüft. Ein Admin erledigt das unter Heute, in der App oder nach „printraft open“ am Computer.',
  invalidLink:
    'Dieser Anmeldelink ist abgelaufen oder wurde schon verwendet. Bitte mit „printraft open“ einen neuen erzeugen.',
  invalidToken: 'Das Token ist ungültig oder wurde widerrufen.',
  tooManyAttempts: 'Zu viele Versuche. Bitte später erneut versuchen.',
};
