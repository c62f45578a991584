/** Every form in its initial state. The type requires a scene for each form. */
import type { OpenDialog } from '#renderer/store/ui-store.ts';
import type { PageDriver } from '../page-driver.ts';
import { CONNECT_FORMS, withFoundPrinters } from './connect.ts';
import { EJECTION_FORMS } from './ejection.ts';
import { FILE_FORMS } from './files.ts';
import { menu, press, type Scene } from './scene.ts';
import { MAINTENANCE_FORMS } from './maintenance.ts';
import { ORDER_FORMS } from './orders.ts';
import { PRODUCT_FORMS } from './products.ts';
import { selectSpools } from './selected.ts';
import { ADD_CLASS, DECLINE_JOB } from './access.ts';
import { TASK_FORMS } from './tasks.ts';
import { RECOVERY_FORMS } from './recovery.ts';
import { MODEL_FORMS } from './models.ts';

/** Scoped to the screen's actions, because each filament has a button with the same name. */
const addSpool = ({ page, translate }: PageDriver) =>
  page
    .locator('.screen-actions')
    .getByRole('button', { name: translate('Add spool') })
    .click();

/** Bulk forms open from the selection bar. */
const withSelected = (name: string) => async (driver: PageDriver) => {
  await selectSpools(driver);
  await driver.press(name);
};

export const FORMS: Readonly<Record<OpenDialog['form'], Scene>> = {
  ...CONNECT_FORMS,
  ...EJECTION_FORMS,
  ...MAINTENANCE_FORMS,
  ...FILE_FORMS,
  ...MODEL_FORMS,
  ...ORDER_FORMS,
  ...PRODUCT_FORMS,
  ...RECOVERY_FORMS,
  ...TASK_FORMS,
  'cost.settings': {
    name: 'reports-settings',
    stage: 'busy',
    screen: 'reports',
    act: press('Cost settings'),
  },
  'price.correct': {
    name: 'reports-correct-price',
    stage: 'orders',
    screen: 'reports',
    async act({ press: click, field }) {
      await click('Cost settings');
      await click('Correct a price…');
      await field('Price').selectOption('filament/F-0002');
    },
  },
  'dispatch.settings': {
    name: 'schedule-settings',
    stage: 'automatic',
    screen: 'settings/general',
    act: press('Auto-start settings'),
  },
  'job.decline': DECLINE_JOB,
  'people.create': ADD_CLASS,
  'printer.create': {
    name: 'dialog-add-printer',
    stage: 'busy',
    screen: 'printers',
    before: withFoundPrinters,
    act: press('Add printer'),
  },
  'printer.edit': {
    name: 'dialog-edit-printer',
    stage: 'busy',
    screen: 'printers',
    act: menu('MK4S-1', 'Edit'),
  },
  'printer.retire': {
    name: 'dialog-retire-refused',
    stage: 'busy',
    screen: 'printers',
    async act({ menu, press, see }) {
      await menu('MK4S-1', 'Retire');
      await press('Retire printer');
      await see('.form-message p');
    },
  },
  'filament.edit': {
    name: 'dialog-edit-filament',
    stage: 'busy',
    screen: 'filament',
    act: menu('F-0001', 'Edit'),
  },
  'filament.retire': {
    name: 'dialog-retire-filament',
    stage: 'busy',
    screen: 'filament',
    act: menu('F-0001', 'Retire'),
  },
  'spool.create': { name: 'dialog-add-spool', stage: 'busy', screen: 'filament', act: addSpool },
  'spool.weigh': { name: 'dialog-weigh', stage: 'busy', screen: 'filament', act: press('Weigh') },
  'spool.edit': {
    name: 'dialog-edit-spool',
    stage: 'busy',
    screen: 'filament',
    act: menu('S-0005', 'Edit'),
  },
  'spool.move': {
    name: 'dialog-move-spool',
    stage: 'busy',
    screen: 'filament',
    act: menu('S-0005', 'Move…'),
  },
  'spool.retire': {
    name: 'dialog-retire-spool',
    stage: 'busy',
    screen: 'filament',
    act: menu('S-0005', 'Retire'),
  },
  'spools.move': {
    name: 'dialog-move-spools',
    stage: 'busy',
    screen: 'filament',
    act: withSelected('Move to…'),
  },
  'spools.edit': {
    name: 'dialog-edit-spools',
    stage: 'busy',
    screen: 'filament',
    act: withSelected('Edit…'),
  },
  'spools.weigh': {
    name: 'dialog-weigh-spools',
    stage: 'busy',
    screen: 'filament',
    act: withSelected('Weigh one by one…'),
  },
  'spools.retire': {
    name: 'dialog-retire-spools',
    stage: 'busy',
    screen: 'filament',
    act: withSelected('Retire…'),
  },
  'job.create': {
    name: 'dialog-new-job',
    stage: 'busy',
    screen: 'jobs',
    async act({ press, field }) {
      await press('New job');
      await field('Material').fill('PLA');
    },
  },
  'job.edit': {
    name: 'dialog-edit-job',
    stage: 'busy',
    screen: 'jobs',
    act: ({ jobMenu }) => jobMenu('J-0047', 'Edit'),
  },
  'job.start': {
    name: 'dialog-start-anyway',
    stage: 'busy',
    screen: 'jobs',
    async act({ page, jobMenu, field, see }) {
      await jobMenu('J-0047', 'Start with options…');
      await field('Printer').selectOption('X1C-2');
      await field('Spool').click();
      await page.locator('.picker [role=option]').nth(1).click();
      await see('.overruled');
    },
  },
  'job.reject': {
    name: 'parts-reject',
    stage: 'library',
    screen: 'jobs',
    act: ({ jobMenu }) => jobMenu('J-0007', 'Reject parts…'),
  },
  'job.cancel': {
    name: 'dialog-cancel-job',
    stage: 'busy',
    screen: 'printers/MK4S-1',
    act: press('Cancel job'),
  },
  'job.finish': {
    name: 'dialog-finish',
    stage: 'busy',
    screen: 'printers',
    act: menu('MK4S-1', 'Finish with details…'),
  },
  'print.show': {
    name: 'dialog-print',
    stage: 'library',
    screen: 'prints',
    act: ({ page }) => page.locator('.past-name').first().click(),
  },
  import: {
    name: 'import',
    stage: 'busy',
    screen: 'printers',
    async act({ press, item }) {
      await press('Import and export');
      await item('Import…').click();
    },
  },
  'shop.invite': {
    name: 'dialog-invite',
    stage: 'busy',
    screen: 'settings/computers',
    act: press('Add a computer'),
  },
  'shop.leave': {
    name: 'dialog-leave-shop',
    stage: 'busy',
    screen: 'settings/computers',
    act: menu('Office', 'Leave the shop…'),
  },
  'shop.enter': {
    // This form is the onboarding page rather than a dialog.
    name: 'unjoined-wrong',
    stage: 'shopless',
    screen: 'printers',
    async act({ page, translate, press, see }) {
      await press('Join one');
      await page.getByLabel(translate('Address of one of its computers')).fill('Laser-PC:');
      await press('Connect');
      await see('.field-error');
    },
  },
  'member.rename': {
    name: 'dialog-rename-member',
    stage: 'busy',
    screen: 'settings/computers',
    act: menu('Workshop', 'Rename…'),
  },
  'member.find': {
    name: 'dialog-find-member',
    stage: 'readOnly',
    screen: 'settings/computers',
    act: menu('Workshop', 'Find by address…'),
  },
  'member.replace': {
    name: 'dialog-replace-member',
    stage: 'busy',
    screen: 'settings/computers',
    act: menu('Workshop', 'Replace…'),
  },
  'member.remove': {
    name: 'dialog-remove-member',
    stage: 'busy',
    screen: 'settings/computers',
    act: menu('Workshop', 'Remove from the shop…'),
  },
};
