/** Dialogs in use and in error states. Their initial states are in `forms.ts`. */
import { stubRequest } from './intercept.ts';
import { INVITATION } from './membership.ts';
import { submitNewJob } from './new-job.ts';
import type { Scene } from './scene.ts';

export const DIALOGS: readonly Scene[] = [
  {
    name: 'dialog-add-printer-more',
    stage: 'busy',
    screen: 'printers',
    async act({ press, dialog }) {
      await press('Add printer');
      await dialog().locator('summary').click();
    },
  },
  {
    name: 'dialog-new-job-wrong',
    stage: 'busy',
    screen: 'jobs',
    async act({ press, field, see }) {
      await press('New job');
      await field('Filament needed (g)').fill('lots');
      await press('Create job');
      await see('.field-error');
    },
  },
  {
    name: 'dialog-new-job-refused',
    stage: 'busy',
    screen: 'jobs',
    async act(driver) {
      await submitNewJob(driver, '250');
      await driver.see('.field-error');
    },
  },
  {
    name: 'dialog-licences',
    stage: 'busy',
    screen: 'settings/about',
    async act({ press, see }) {
      await press('Show licences');
      await see('.settings-licences');
    },
  },
  {
    name: 'dialog-invitation',
    stage: 'busy',
    screen: 'settings/computers',
    // Stubbed, because a real invitation would appear in every other scene.
    before: stubRequest('manage', { ok: true, invitation: INVITATION }),
    async act({ press, see }) {
      await press('Add a computer');
      await press('Create invitation');
      await see('.invitation-qr');
    },
  },
];
