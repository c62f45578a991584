/** Why a credential was not accepted. */
export const authErrors = {
  wrongSignIn: 'The name or password is incorrect.',
  wrongPassword: 'The password is incorrect.',
  wrongPin: 'The PIN is incorrect.',
  accessHeld:
    'This shop was restored from a backup, and an admin has not reviewed its people and tokens yet. They can do so on Today, in the app or after running “printraft open” on the computer.',
  invalidLink: 'This sign-in link has expired or was already used. Run “printraft open” to get a new one.',
  invalidToken: 'The token is invalid or has been revoked.',
  tooManyAttempts: 'Too many attempts. Try again later.',
} as const;
