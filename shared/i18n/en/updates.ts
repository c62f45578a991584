export const updates = {
  title: 'Updates',
  feed: 'Update address',
  feedDescription: 'Where new versions are published. Ask whoever gave you PrintRaft.',
  invalidFeed: 'Enter an update address that starts with https:// and has no password or parameters.',
  enabled: 'Download updates automatically',
  enabledDescription: 'Applies to this computer. You choose when to restart.',
  installed: 'PrintRaft {{version}}',
  consent: {
    question: 'Get updates from {{host}}?',
    detail:
      'PrintRaft will ask {{feed}} for new versions, and download only those that its publisher has signed.',
    agree: 'Turn on updates',
  },
  notice: {
    title: 'PrintRaft {{version}} is ready to install',
    body: 'An admin can install it in Settings.',
  },
  actions: {
    check: 'Check now',
    restart: 'Restart to update',
    restartNow: 'Restart anyway',
    cancel: 'Cancel',
  },
  phase: {
    unsupported: 'This copy cannot update itself. Install new versions by hand.',
    off: 'Updates are off.',
    idle: 'Not checked yet.',
    checking: 'Checking for updates…',
    current: 'You have the latest version.',
    downloading: 'Downloading version {{version}}… {{percent}}%',
    manual: 'Version {{version}} cannot be installed from here. Install it by hand.',
    ready: 'Version {{version}} is ready. Prints keep running while PrintRaft restarts.',
    restarting: 'Restarting to install version {{version}}…',
  },
  waiting: {
    turn: 'Waiting for {{names}} to finish updating. Restarting now may pause the shop.',
    offline: 'Waiting for {{names}} to come back. Restarting now would pause the shop.',
    unsettled: 'Waiting until the other computers can take over. Restarting now may pause the shop.',
  },
  failed: {
    check: 'Could not check for updates. Check the address and your internet connection.',
    signature:
      'The update has no valid signature and was refused. Check the address and this computer’s date.',
    withdrawn: 'This version is no longer offered. Nothing was changed.',
    download: 'The update could not be downloaded. Nothing was changed.',
    checksum: 'The download did not match its checksum and was deleted. Nothing was changed.',
    install: 'The update could not be installed. Try again, or install it by hand.',
  },
} as const;
