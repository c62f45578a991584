/** Continuing without lost workstations, and rejoining afterwards. */
export const recovery = {
  open: 'Recover the shop…',
  askAdmin: 'If a computer is gone for good, an admin can recover the shop on another one.',
  title: 'Recover the shop',
  looking: 'Looking for the other computers…',
  tryFirst: 'First, try turning on {{names}}',
  tryFirstHelp:
    'Start PrintRaft there and check the network. Once enough computers are back, the shop resumes by itself and nothing is lost.',
  ifGone_one: 'If it is gone for good, continue without it',
  ifGone_other: 'If they are gone for good, continue without them',
  kept: 'All records, history and files on {{names}} are kept.',
  missingSince: 'Changes made since {{moment}} may be missing.',
  missingUnknown: 'Recent changes may be missing. The time of the last sync is unknown.',
  missingFiles_one: 'One file is on none of the remaining computers. Add it again to print it.',
  missingFiles_other: '{{count}} files are on none of the remaining computers. Add them again to print them.',
  controlOff: 'Running prints continue. Printer control stays off until you turn it on.',
  final: 'Do this on one computer only. It cannot be undone, but a computer that comes back can rejoin.',
  submit: 'Recover now',
  done: {
    title: 'Shop recovered',
    description: 'You can save changes again.',
    others: '{{names}} will reconnect automatically.',
    next: 'Check that the jobs match what is on the printers. Then add a computer for each one you lost.',
  },
  rejoin: {
    open: 'Review and rejoin…',
    title: 'Rejoin the shop',
    review: 'First, review the latest changes here',
    reviewHelp:
      'Changes that only this computer has are not merged. Compare its activity with the recovered shop’s, and enter anything that is missing there.',
    showActivity: 'Show activity',
    then: 'Then rejoin',
    thenHelp:
      'This computer’s records move to a folder, where you can still read them. An admin in the recovered shop then compares a six-digit code and approves it.',
    submit: 'Archive and rejoin',
    keptTitle: 'Previous records',
    kept: 'To review this computer’s previous records, open records.csv (activity) or records.json (everything) in this folder:',
  },
  separate: {
    open: 'Stay separate…',
    title: 'Keep this shop separate?',
    description:
      'This removes the warning, and this shop can start prints and take jobs from slicers. The two shops will never share changes. Make sure that only one of them controls the printers.',
    submit: 'Stay separate',
  },
  access: {
    open: 'Review…',
    description:
      'These are as they were in the backup, and so are roles and passwords. Open a list to remove what you had removed since.',
    people: 'People',
    integrations: 'Tokens',
    notifications: 'Channels',
    none: 'None',
    submit: 'Allow all of these',
  },
  control: {
    off: 'Printer control is off.',
    help: 'Connected printers are only monitored until an admin turns it on.',
    open: 'Turn on printer control…',
    title: 'Turn on printer control?',
    description:
      'After a recovery or restore, make sure that no computer is still running the old shop, or both could start prints. Also check that each printer’s job and plate match what PrintRaft shows.',
    submit: 'Turn on',
  },
} as const;
