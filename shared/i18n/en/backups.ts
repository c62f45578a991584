/** Making and restoring backups. */
export const backups = {
  title: 'Backups',
  description:
    'A backup holds the whole shop, with its history, people and files. These settings apply to this computer.',
  last: 'Last successful backup',
  never: 'None yet',
  verified: 'Saved and verified',
  run: 'Back up now',
  daily: 'Daily backups',
  dailyDescription: 'They leave out printer keys. To include those, save a backup with a passphrase.',
  passphrase: 'Passphrase',
  folder: {
    name: 'Backup folder',
    sameDisk: 'If this disk fails, these backups are lost too. Choose another drive or a network folder.',
    change: 'Change folder…',
    copiedElsewhere: 'Another program copies them',
    reset: 'Use default',
    description: 'Enter a folder that this computer can write to. Existing backups stay where they are.',
    label: 'Full path',
  },
  keep: {
    name: 'Backups to keep',
    change: 'Change number…',
    description: 'Older backups are deleted from the backup folder after a new one succeeds.',
    label: 'Number of backups',
  },
  summary: {
    shop: 'Shop',
    created: 'Created',
    files: 'Files',
    encrypted: 'This backup from {{moment}} is encrypted.',
    included: 'Printer keys are included, protected by the passphrase.',
    omitted: 'Printer keys are not included. Enter them again after restoring.',
    missing_one: 'One file could not be fetched and is not in this backup',
    missing_other: '{{count}} files could not be fetched and are not in this backup',
  },
  save: {
    open: 'Save a backup…',
    title: 'Save a backup',
    description: 'Saves the whole shop as one file. Keep it somewhere safe, away from this computer.',
    hint: 'Optional, at least {{least}} characters. It encrypts the whole backup, which then includes printer keys. Nobody can restore the backup without it.',
    repeat: 'Repeat passphrase',
    submit: 'Save backup',
    done: 'Backup created',
  },
  restore: {
    open: 'Restore from a backup…',
    title: 'Restore from a backup',
    description:
      'Use this if no computer is left. If one still has the shop, join it instead: its records are newer.',
    choose: 'Choose a backup…',
    last: 'Use the backup from {{moment}}',
    path: 'Path on this computer',
    pathHint:
      'For a daily backup, enter the path of its ZIP file instead, so that the files next to it are restored too.',
    next: 'Continue',
    consequences:
      'Changes made after this backup are not restored. Printer control stays off until you turn it on, and people, tokens and notifications wait for your review on Today.',
    withoutSecrets: 'Restore without the passphrase and printer keys',
    submit: 'Restore',
  },
} as const;
