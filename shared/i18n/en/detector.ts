/** Connecting the failure detector, and what Reports says about alarms. */
export const detector = {
  title: 'Failure detection',
  name: 'PrintGuard',
  description: 'A PrintGuard server that you run looks at your cameras’ pictures for failed prints.',
  add: 'Connect PrintGuard',
  edit: 'Change the PrintGuard server',
  connect: 'Test and connect',
  test: 'Test',
  camera: 'Camera to test',
  anyCamera: 'Any camera',
  url: 'Address',
  urlHint: 'Pictures of running prints go to this address, and nowhere else.',
  token: 'Token',
  tokenHint:
    'Make one with the scope “read” in PrintGuard, under Settings > API and MCP. If it has none, leave this empty.',
  tokenAgain: 'Enter it again, since the saved token is deleted.',
  remove: {
    submit: 'Disconnect',
    title: 'Disconnect PrintGuard?',
    description: 'Prints are no longer checked, and the token is deleted.',
  },
  tested: {
    fine: '{{name}} scores {{score}} of 100, which looks fine. A picture is suspicious from {{threshold}}.',
    suspicious:
      '{{name}} scores {{score}} of 100, which looks like a failed print. A picture is suspicious from {{threshold}}.',
    noPicture: 'PrintGuard answers, but {{name}} has no picture. {{reason}}',
    noCamera: 'PrintGuard answers, but there is no camera to take a picture with.',
  },
  report: {
    seenBy: 'Alarms from',
    sources: { detector: 'PrintGuard', printer: 'The printers’ own cameras' },
    verdicts: { right: 'Right', wrong: 'Wrong', unanswered: 'Not answered' },
    missed: 'Watched prints that failed without an alarm: {{missed}} of {{watched}}',
  },
  problems: {
    notConnected: 'No PrintGuard server is connected.',
    unreachable: 'PrintGuard cannot be reached. Check that it is running, and its address and port.',
    timeout: 'PrintGuard did not answer in time.',
    busy: 'PrintGuard has too many pictures waiting.',
    certificate: 'PrintGuard’s certificate is not trusted.',
    unauthorized: 'PrintGuard needs a valid token. Make one there, and enter it in Settings.',
    unknownHost:
      'PrintGuard does not answer to this name. Use its IP address, or add the name to its PRINTGUARD_ORIGINS.',
    redirected: 'The address redirects to another, where no picture is sent. Enter the final address.',
    badPicture: 'PrintGuard cannot read the camera’s picture. It takes only JPEG and PNG.',
    badResponse: 'The answer is not a score from PrintGuard. Check the address and port.',
    secretMissing: 'PrintGuard’s token is no longer stored. Enter it again in Settings.',
    keyMissing: 'No reachable computer has the key to PrintGuard’s token.',
    loopbackOnly: 'With --no-auth, PrintGuard must run on this computer.',
  },
} as const;
