/** Shop health, shown on every screen and in the tray. */
export const health = {
  numbers: { one: 'one', two: 'two', three: 'three', four: 'four', five: 'five' },
  healthy: 'Healthy',
  mayFail_one: 'The shop keeps running if any one computer goes offline.',
  mayFail_other: 'The shop keeps running if any {{number}} computers go offline.',
  needsReview: 'Needs review',
  needsReviewMessage: 'The shop is running, but some saved changes may be missing.',
  degraded: 'No failover',
  soleVoter: 'To save changes, {{name}} must stay on. Failover needs a third, up-to-date computer.',
  onlyCopy: 'Only copy',
  onlyCopyMessage: 'Recent changes are only on this computer. Turn on another computer to copy them.',
  allVotersNeeded: 'To save changes, {{running}} must each stay on.',
  votersUnreachable: 'To save changes, {{running}} must stay on until {{names}} can be reached again.',
  standaloneMessage: 'The shop runs on one computer.',
  readOnly: 'Read-only',
  waitingFor: 'Read-only: waiting for {{names}}.',
  waitingForUpdate: 'Read-only: this computer is updated. Update {{names}} next.',
  needsUpdate: 'Read-only: this computer needs the update that others already have.',
  someOf: '{{number}} of {{names}}',
  leaderUnreachable: 'Read-only: cannot connect to {{names}}. If this continues, check the network.',
  reconnecting: 'Read-only: the computers are reconnecting.',
  conflict: 'Read-only: the computers have conflicting data. {{advice}}',
  forked: 'Read-only: this computer has changes that the others have lost.',
  tooFewInSync: 'Read-only: too few computers have matching data.',
  diskStalled: 'Read-only: this computer’s disk is not responding.',
  diskFull: 'Read-only: this computer’s disk is full.',
  behind: 'Read-only: this computer is catching up with the others.',
  tooFewDisks: 'Read-only: too few computers can save changes.',
  conflictUndecided: 'PrintRaft cannot determine which is correct.',
  conflictNeedsVoters: 'Turn on {{names}} to resolve the conflict.',
  starting: 'Starting',
  startingMessage: 'Starting: looking for the other computers.',
  noShop: 'No shop yet',
  noShopMessage: 'This computer is not part of a shop yet. Create one or join one.',
  connecting: 'Connecting',
  connectingMessage: 'Connecting to PrintRaft.',
  disconnected: 'Not connected',
  disconnectedMessage:
    'Read-only: PrintRaft is not responding on this computer. This page will reconnect automatically. If it does not, start PrintRaft again.',
  outdated: 'Version mismatch',
  outdatedMessage:
    'Read-only: this page and PrintRaft are running different versions. Reload the page. If that does not help, update PrintRaft.',
  offline: '{{name}} cannot be reached.',
  ofMember: '{{name}}: {{message}}',
  /** Advice that follows the description of a problem. */
  help: {
    switchOn: 'Turn on {{names}} or check the network.',
    update: 'Update PrintRaft on {{names}}.',
    restartAnyway: 'If the update there waits for this computer, choose “Restart anyway”.',
    temporary: 'This should resolve itself shortly.',
  },
  /** What to do about a computer that blocks the network. */
  network: {
    question: 'Is a firewall in the way?',
    windows:
      'In Windows, make the network private under Settings > Network & internet, and allow PrintRaft under Windows Security > Firewall & network protection.',
    macos:
      'On the Mac, allow PrintRaft under System Settings > Privacy & Security > Local Network, and in the firewall if that is on.',
    linux: 'If Linux has a firewall, open {{ports}}, for example with “sudo ufw allow {{example}}”.',
    other:
      'The other computer’s firewall must allow PrintRaft. Windows needs the network set to private, and a Mac needs the Local Network permission.',
  },
  fixes: { awake: 'Stay awake', login: 'Start at login', network: 'Make the network private…' },
  /** Health warnings about this workstation, each with advice. */
  warnings: {
    dataDamaged: 'A problem was found in this computer’s data: {{detail}}',
    dataDamagedHelp:
      'The data is restored from the other computers where possible. Check this computer’s disk.',
    httpUnavailable: 'The REST API and browser access are unavailable. {{reason}}',
    httpUnavailableHelp: 'The app still works without them.',
    lanUnavailable: 'HTTPS access for other devices is unavailable. {{reason}}',
    lanUnavailableHelp: 'Phones and tablets cannot connect until this is fixed.',
    unreachable: 'Other computers cannot connect to this computer. A firewall may be blocking port {{port}}.',
    unreachableHelp: 'Until then, it keeps working over outgoing connections.',
    publicNetwork:
      'Windows treats this network as public, so its firewall may keep other computers, tablets and slicers out.',
    publicNetworkHelp:
      'If it is the shop’s own network, open Settings > Network & internet in Windows, choose the network, and then Private network.',
    clockSkew: 'The clocks on this computer and {{name}} differ by {{span}}.',
    clockSkewHelp: 'Correct the clock. Timestamps and due dates depend on it.',
    clockImplausible: {
      unset: 'The clock on {{name}} is not set.',
      outvoted: 'The clock on {{name}} differs from those of the other computers.',
      disputed: 'The clock on {{name}} differs from another computer’s, and either could be wrong.',
      beforeRecords: 'The clock on {{name}} is earlier than the shop’s last record.',
      longAfterRecords: 'The clock on {{name}} is nearly a year or more after the shop’s last record.',
    },
    clockImplausibleHelp: 'Check the date and time.',
    leaderClockHelp: 'Check the date and time. Auto-start waits until they are right.',
    peerOutdated: 'An older version of PrintRaft is running on {{names}}.',
    peerOutdatedHelp: 'Install the update there. No computer needs to join again.',
    outdated: 'This computer has an older version of PrintRaft than {{names}}.',
    outdatedHelp: 'Update PrintRaft on this computer.',
    diskLow: 'The disk is almost full: {{free}} left.',
    diskLowHelp: 'Free up space. A computer with a full disk cannot save changes.',
    diskFull: 'The disk is full.',
    diskFullHelp:
      'Free up space, and saving resumes by itself. Until then, you can still watch and pause prints.',
    diskStalled: 'This computer’s disk is not responding.',
    diskStalledHelp:
      'PrintRaft will resume when the disk responds. A virus scanner or backup program may be holding one of its files. If this continues, restart the computer and check its disk.',
    peerDiskStalled: 'The disk is not responding on {{names}}.',
    peerDiskStalledHelp: 'If this continues, restart that computer and check its disk.',
    behind: 'This computer is too far behind the others to save changes.',
    rejoining: 'This computer is fetching the changes that it has missed.',
    rejoiningHelp: 'It goes on by itself. Until then, use another computer.',
    behindHelp:
      'Use another computer while this one catches up. If this happens often, the computer or its network is too slow.',
    forked:
      'This computer has changes that the others are missing. A data folder was restored from a backup, or a disk was damaged.',
    forkedHelp:
      'Export everything from this computer now and compare it with the others. Then use another computer to remove this one, and rejoin the shop.',
    rolledBack: 'The data folder on {{names}} was replaced with an older copy.',
    rolledBackHelp: 'Switch on the other computers. If it does not catch up, check their warnings.',
    diverged:
      'Saved changes may be missing because a data folder was restored or damaged. {{name}} kept its records in {{file}}.',
    divergedHelp:
      'The CSV file next to it lists the changes. Enter any missing ones again, then clear this warning.',
    lostChanges: 'Some saved changes are missing from this computer. They are still on {{names}}.',
    lostChangesHelp: 'Export everything from there now and compare. That computer shows the next steps.',
    recoveredElsewhere:
      'The shop was recovered on {{name}} without this computer. Changes made here no longer reach it.',
    recoveredElsewhereHelp:
      'Until an admin rejoins it or stays separate, no print starts here and slicers are refused.',
    recoveredTwice: 'The shop was also recovered on {{name}}. There are now two separate shops.',
    recoveredTwiceHelp:
      'No print starts until an admin chooses. Stay separate in the shop to keep, and rejoin it from each computer of the other.',
    oldShopRunning: 'The shop from before the recovery is still running on {{names}}.',
    oldShopRunningHelp:
      'Changes made there do not reach this shop. Rejoin from there, or quit PrintRaft there.',
    originalRunning: 'This shop was restored from a backup, but the original is still running on {{names}}.',
    originalRunningHelp:
      'The two do not share changes, and both could start prints. Choose one to keep, and quit PrintRaft in the other.',
    channelFailing: 'Messages to {{name}} are not being delivered.',
    channelFailingHelp: 'An admin can see why in Settings.',
    backupFailed: 'The automatic backup failed. {{reason}}',
    backupFailedHelp: 'Check the backup folder, or choose another one. PrintRaft will try again.',
    backupSameDisk: 'The shop and its backups are on one disk, and would be lost together.',
    backupSameDiskHelp: 'Choose another drive or a network folder for the backups.',
    maySleep: 'This computer is marked “Always on”, but it may go to sleep.',
    maySleepHelp: 'Turn on “Stay awake” in its settings.',
    noAutostart: 'This computer is marked “Always on”, but PrintRaft will not start after a restart.',
    noAutostartHelp: 'Turn on “Start at login” in its settings, and have it sign in automatically.',
    folderMissing:
      'This computer’s data folder was moved or deleted. Its data will be missing after a restart.',
    folderMissingHelp: 'Restore the folder, or save a backup before you quit PrintRaft.',
  },
} as const;
