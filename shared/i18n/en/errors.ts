/** Startup, storage and fatal errors. A message nested in another loses its full stop. */
export const errors = {
  /* The data folder. */
  diskFull: 'The disk that holds the data folder {{directory}} is full.',
  notWritable: 'The data folder {{directory}} is not writable.',
  notADirectory: 'The data folder {{directory}} cannot be used: a file with that name exists.',
  folderAccessFailed: 'Could not access the data folder {{directory}}: {{detail}}.',
  folderLocked: 'The data folder {{directory}} is in use by process {{pid}}.',
  repairFailed: 'The data folder {{directory}} is damaged and could not be repaired.',
  folderClosed: 'The data folder {{directory}} has been closed.',
  earlierWriteFailed: 'The data folder {{directory}} is no longer in use: an earlier write failed.',
  voteLost:
    'The sync state in {{directory}} is damaged: this computer must rejoin the shop with a new identity.',
  logWriteLost: 'The log file {{path}} could not be opened: the disk is losing written data.',
  startTimeUnknown: 'Could not determine when this process started.',
  /* Data corruption. */
  logDamaged: 'The log file {{path}} {{detail}} (byte {{offset}}).',
  snapshotDamaged: 'The data file {{path}} {{detail}}.',
  entriesMissing: 'Entries are missing after the newest data file in {{directory}}.',
  damagedFilesAt: '{{detail}}. The damaged files are in {{directory}}.',
  previousDataAt: '{{detail}}. The previous data is in {{directory}}.',
  empty: 'is empty',
  badLineChecksum: 'has a line that does not match its checksum',
  outOfSequence: 'is out of sequence',
  entriesSkipped: 'has missing entries',
  truncatedLine: 'ends in the middle of a line',
  badLineEnding: 'has a damaged final line ending',
  incomplete: 'is incomplete',
  badChecksum: 'does not match its checksum',
  badFirstLine: 'has a damaged first line',
  nameMismatch: 'does not match its file name',
  unterminatedLine: 'has an unterminated line',
  /* Divergence from other workstations. */
  resyncing: 'This computer’s data no longer matched the other computers and is being synced again.',
  diverged: 'This computer’s data no longer matched the other computers.',
  divergedAgain:
    'The data in {{records}} went out of sync twice within a day. This points to faulty memory or a bug in PrintRaft. The earlier data is in {{diverged}}.',
  newerEntry:
    'The shop has changes from a newer version of PrintRaft: please update PrintRaft on this computer.',
  /* Identity files. */
  newerFile: '{{path}} was written by a newer version of PrintRaft: please update this computer.',
  newerOwnFile: '{{path}} was written by a newer version of PrintRaft: please update this computer.',
  unreadable: '{{path}} cannot be read.',
  notJson: '{{path}} is damaged: it is not JSON.',
  damaged: '{{path}} is damaged.',
  damagedAt: '{{path}} is damaged at {{where}}.',
  invalidContent: '{{path}} is damaged: {{detail}}.',
  invalidContentAt: '{{path}} is damaged at {{where}}: {{detail}}.',
  obsoleteFormat:
    '{{path}} is from an earlier version of PrintRaft that was never released, and has been left as it is. Export everything with that version, and import it into a new shop. To start one, rename the folder or choose another with --data DIR (for the demo, use --fresh).',
  upgradeFailed:
    '{{detail}}. The data could not be updated for this version of PrintRaft, and has been left as it is for the previous version.',
  upgradeUnfinished:
    '{{detail}}. The data has been updated, and no longer opens in the previous version of PrintRaft. This version finishes the update when it next starts.',
  readerDamaged: '{{path}} is missing or damaged: install PrintRaft again.',
  shopFileMissing:
    '{{directory}} contains shop data, but shop.json is missing: restore it, or choose another --data.',
  recordsMissing: 'The data in {{directory}} is missing: this computer must rejoin the shop as a new one.',
  recordsNodeMismatch:
    'The data in {{directory}} belongs to another computer ("{{theirs}}"), not "{{own}}": restore the matching files.',
  recordsShopMismatch:
    'The data in {{directory}} belongs to another shop ("{{theirs}}"), not the one in shop.json ("{{own}}"): restore the matching files.',
  identityMissing: 'The identity in {{path}} is missing: restore it, or rejoin the shop as a new computer.',
  identityMismatch:
    'The identity in {{path}} belongs to "{{theirs}}", not "{{own}}": restore the correct one, or rejoin the shop as a new computer.',
  noIdentity: 'This computer has no identity yet.',
  identityInvalid: '{{path}} does not belong to this computer, or is damaged.',
  secretUnreadable: '{{path}} cannot be read or made private.',
  secretUnwritable: '{{path}} cannot be written or made private.',
  certificateNotSaved: 'The HTTPS certificate cannot be saved to {{path}}.',
  keyFileMissing: 'The key file {{path}} does not exist.',
  notAKeyFile: '{{path}} is not a PrintRaft key file.',
  keyFileTooLarge: '{{path}} is not a PrintRaft key file: it is too large.',
  keyFileNewer: 'The key file {{path}} is from a newer version of PrintRaft: update this computer first.',
  keyFileDamaged: 'The key file {{path}} is damaged: copy it again, or create a new one.',
  keyFileUnreadable: 'The key file {{path}} cannot be read: {{reason}}.',
  permissionDenied: 'permission denied',
  isFolder: 'it is a folder',
  /* Startup options that conflict with the existing data. */
  shopExists:
    '{{directory}} already holds the shop "{{shop}}": omit --create to use it, or choose another --data for a new shop.',
  memberMismatch:
    '{{directory}} already belongs to "{{member}}" of the shop "{{shop}}", which does not match {{path}} and --node {{asked}}.',
  unknownMember: '{{path}} has no member "{{member}}"; its members are {{ids}}.',
  stopping: 'PrintRaft is stopping.',
  starting: 'PrintRaft is still starting.',
  backupDamaged: 'This file is not a PrintRaft backup, or it is incomplete or has been changed.',
  backupFileDamaged: '{{path}} is damaged. Delete it to restore the backup without that file.',
  backupExists: '{{path}} already exists. Choose another name.',
  backupOlder:
    'This backup is from an earlier version of PrintRaft, and is too old to restore here. Keep it, and restore it with that version. You can export everything there and import it here, except history, files and printer connections.',
  backupNewer: 'This backup was made by a newer version of PrintRaft. Update PrintRaft to restore it.',
  backupFilesMissing:
    'This automatic backup needs the “files” folder next to it. Restore it from its backup folder, using its path.',
  backupNeedsPassphrase: 'This backup has a passphrase. Enter it to restore the backup.',
  backupWrongPassphrase: 'The passphrase is wrong.',
  backupKeyMissing:
    'No reachable computer can read the shop’s secrets. Back up without a passphrase instead.',
  backupNoShop: 'This computer has no records to back up yet.',
  backupInUse: '{{path}} already holds a shop. Restore into a new data folder, or start over first.',
  backupLocalOnly: 'This can only be done on the computer itself.',
  backupNeedsDialog: 'Choose the location in the desktop app’s dialog.',
  backupBadFolder: 'Enter the full path of a folder outside the data folder.',
  backupNotFound: '{{path}} was not found. Check that its drive is connected.',
  backupNotAllowed: 'PrintRaft is not allowed to use {{path}}.',
  backupDiskLow: 'There is not enough free space for {{path}}.',
  backupNotVerified: 'The backup in {{path}} did not read back correctly. Check the drive.',
  backupFailed: 'Could not use {{path}} ({{reason}}).',
  shopNotCreated: 'The shop could not be created.',
  /* Listen addresses. */
  portInUse: 'Port {{port}} on {{host}} is in use by another program.',
  httpListenFailed: 'The web interface and REST API cannot listen on {{host}}, port {{port}}: {{reason}}.',
  notLoopback:
    'The web interface and REST API listen on 127.0.0.1, localhost or ::1 only, not on {{host}}; --lan-http HOST:PORT opens them to other machines, with HTTPS and a token for each device.',
  portConflict: 'The web interface and computer connections cannot both use port {{port}}.',
  noFreePort: 'No free port found at or above {{port}}.',
  listenFailedWithHint: '{{detail}}; choose another with {{flag}} HOST:PORT.',
  peerListenFailed: 'Cannot listen for other computers on {{address}}: {{reason}}.',
  addressInUse: 'the port is in use by another program',
  portNotAllowed: 'this user is not allowed to use that port',
  addressNotAvailable: 'this computer does not have that address',
} as const;
