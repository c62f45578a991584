/** How a shop is: the same on every screen and in the tray. */
export const health = {
  numbers: { one: 'one', two: 'two', three: 'three', four: 'four', five: 'five' },
  well: 'All well',
  mayFail_one: 'Any one workstation may fail and the shop goes on.',
  mayFail_other: 'Any {{number}} workstations may fail and the shop goes on.',
  degraded: 'Nothing to spare',
  changesNeed: 'Changes need {{name}} to be on. With a third workstation up to date, any one may fail.',
  everyOne: 'Changes need {{running}} to be on, each of them.',
  untilBack: 'Changes need {{running}} to be on until {{names}} can be reached again.',
  alone: 'One workstation',
  aloneSentence: 'This workstation keeps the shop alone: while it is off, nobody can work.',
  readingOnly: 'Reading only',
  waitingFor: 'Reading only: waiting for {{names}}.',
  someOf: '{{number}} of {{names}}',
  outOfReach: 'Reading only: no connection from here to {{names}}. If that lasts, check the network.',
  finding: 'Reading only: the workstations are finding each other again.',
  contradicted: 'Reading only: the workstations hold different records. {{decides}}',
  forked: 'Reading only: this workstation holds changes that the others have lost.',
  tooFew: 'Reading only: too few workstations hold the same records.',
  diskHangs: 'Reading only: the disk of this computer does not answer.',
  behind: 'Reading only: this workstation is catching up with the others.',
  tooFewDisks: 'Reading only: too few workstations can save changes.',
  nobodyTells: 'Nobody can tell whose are right.',
  switchOnToTell: 'Switch on {{names}} to tell whose are right.',
  starting: 'Starting',
  startingSentence: 'Starting: this workstation is looking for the others.',
  noShop: 'No shop yet',
  noShopSentence: 'This workstation belongs to no shop yet: found one here, or join one.',
  connecting: 'Connecting',
  connectingSentence: 'Connecting to this workstation.',
  lost: 'Not connected',
  lostSentence:
    'Reading only: PrintRaft on this workstation does not answer. This page connects again by itself; if it does not, start PrintRaft on this workstation.',
  outdated: 'Other version',
  outdatedSentence:
    'Reading only: this page and PrintRaft on this workstation are different versions. Reload the page; if that does not help, update PrintRaft.',
  /** What somebody can do about it, behind the sentence that says what is wrong. */
  help: {
    switchOn: 'Switch on {{names}}, or check the network there.',
    moment: 'It goes on by itself in a moment.',
  },
  /** What somebody should read about this workstation itself, each with what to do about it. */
  findings: {
    records: 'Something was wrong with the records of this workstation: {{what}}',
    recordsHelp: 'What the other workstations have comes back from them; check this computer’s disk.',
    restOff: 'REST and the console in a browser are off here. {{why}}',
    restOffHelp: 'The app goes on without them.',
    lanOff: 'HTTPS for other machines is off here. {{why}}',
    lanOffHelp: 'Phones and tablets do not reach this workstation until then.',
    unreachable:
      'Nobody can reach this machine: a firewall seems to keep the other workstations from port {{port}}.',
    unreachableHelp:
      'Let PrintRaft through the firewall. It goes on working through the connections that it opens itself.',
    clock: 'This computer’s clock and that of {{name}} differ by {{span}}.',
    clockHelp: 'Set the clock right: times of entries and due dates depend on it.',
    older: 'An older PrintRaft runs on {{names}}.',
    olderHelp: 'Update it there; what is new waits until then.',
    ownOlder: 'This workstation runs an older PrintRaft than {{names}}.',
    ownOlderHelp: 'Update PrintRaft here.',
    diskLow: 'The disk of this computer is almost full: {{free}} are left.',
    diskLowHelp: 'Make room: on a full disk this workstation stops.',
    diskHangs: 'The disk of this computer does not answer.',
    diskHangsHelp:
      'It goes on when the disk does. If that takes long, start this computer again and check its disk.',
    disksHang: 'The disk does not answer on {{names}}.',
    disksHangHelp: 'If it stays so, start the computer there again and check its disk.',
    behind: 'This workstation is too far behind the others to take changes.',
    behindHelp:
      'It goes on by itself; until then work at another workstation. If it happens often, this computer or its network is too slow.',
    forked:
      'The others went on without changes that this workstation has: a data folder was put back from a backup, or a disk was damaged.',
    forkedHelp:
      'Export everything here now, and compare. Then remove this workstation at another one, and let it join again.',
    lostChanges: 'Changes that were confirmed are missing here. They are still on {{names}}.',
    lostChangesHelp: 'Export everything there now, and compare. How to go on is told there.',
    folderGone:
      'The data folder of this workstation was removed or moved: it cannot start again with its records.',
    folderGoneHelp: 'Put the folder back, or export everything before PrintRaft is quit here.',
  },
} as const;
