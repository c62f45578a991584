/** The submitter's page. */
export const submitter = {
  send: 'Send a print',
  hint: 'Choose a model or a sliced file, or drop it here.',
  unavailable: 'The shop cannot take prints right now, and this list may be out of date. Try again later.',
  jobs: 'Your prints',
  none: 'What you send appears here, with the time when it will be ready.',
  stages: {
    toSlice: 'Waiting to be sliced',
    pending: 'Waiting for approval',
    held: 'On hold',
    queued: 'Queued',
    printing: 'Printing',
    ready: 'Ready to collect',
    declined: 'Declined',
    cancelled: 'Cancelled',
  },
  readyAt: 'Expected: {{time}}',
  noTime: 'No time known yet',
  withdraw: 'Withdraw',
  sendAgain: 'Send again',
} as const;
