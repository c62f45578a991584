/** How PrintRaft reaches a printer. */

export const CONNECTION_KINDS = ['moonraker', 'octoprint', 'prusalink', 'bambu'] as const;
export type ConnectionKind = (typeof CONNECTION_KINDS)[number];

/** Why a printer cannot be reached, or why an operation on it failed. */
export const PRINTER_PROBLEMS = [
  'unreachable',
  'timeout',
  'wrongKey',
  'keyMissing',
  'developerMode',
  'identityChanged',
  'certificateChanged',
  'redirected',
  'badResponse',
  'loopbackOnly',
  'notReady',
  'busy',
  'storageFull',
  'unsupportedFile',
  'fileMissing',
  'trayMissing',
  'refused',
  'notConnected',
  'notPrinting',
  'controlOff',
] as const;
export type PrinterProblemCode = (typeof PRINTER_PROBLEMS)[number];
