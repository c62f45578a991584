/** The page shown to a LAN browser that is not yet authorised. */
export const device = {
  title: 'PrintRaft: connect this device',
  heading: 'This device does not have access yet',
  explained:
    'Only registered devices can connect. Run {{command}} on the workstation, then open the printed link in this browser, or paste the token below.',
  token: 'Token',
  submit: 'Connect this device',
  noScript: 'PrintRaft requires JavaScript.',
  moment: 'Connecting…',
  silent: 'The workstation is not responding.',
  unknown:
    'This token is not valid. Run printraft devices add NAME on the workstation, then open the printed link in this browser.',
  tooMany: 'Too many failed attempts. Try again in a minute.',
} as const;
