/** Camera pictures, and the photos of prints. */
export const cameras = {
  picture: 'Camera picture of {{printer}}',
  photo: 'Photo of the print on {{printer}}',
  enlarge: 'Enlarge: {{picture}}',
  loading: 'Connecting to the camera…',
  stale: 'Not live',
  noneTitle: 'No cameras',
  none: 'To add one, edit a printer’s connection and enter the camera’s address.',
  liveViewOff: 'Turn on “LAN Mode Liveview” in the printer’s settings to see its camera.',
  unsupported:
    'PrintRaft cannot show this kind of built-in camera. You can add another under the printer’s connection.',
  problems: {
    unreachable: 'The camera cannot be reached.',
    login: 'The camera needs the right user name and password.',
    secretMissing: 'The camera’s saved address or password is missing. Enter both again.',
    notFound: 'The camera has no picture or stream at this address.',
    address: 'This camera address is not allowed.',
    certificate: 'The camera’s certificate is not the printer’s.',
    codec: 'The camera sends {{codec}}, which cannot be shown. Set it to standard H.264.',
    unreadable: 'The camera sends something that is not a picture, or a picture over 8 MB.',
    silent: 'The camera is not sending pictures.',
  },
} as const;
