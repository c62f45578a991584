/** Why LAN access could not be turned on or off. */
export const lanErrors = {
  portInUse: 'Port {{port}} is used by another program. Choose a different port.',
  portNotAllowed: 'This account is not allowed to use port {{port}}. Choose a different port above 1023.',
  cannotStart: 'LAN access could not be started on port {{port}}. See the log for details.',
  notSaved: 'The setting could not be saved. Check that the disk is not full.',
  overridden: 'LAN access is set by --lan-http or PRINTRAFT_LAN_HTTP. Restart without it to make changes.',
} as const;
