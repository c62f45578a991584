import { pick } from '#renderer/test/support/pick.ts';
import type { PageDriver } from '../page-driver.ts';

/** Submits the new job form. 250 g exceeds what the selected spool holds. */
export const submitNewJob = async (driver: PageDriver, grams: string) => {
  const { press, field } = driver;
  await press('New job');
  await field('File').fill('tray.gcode');
  await driver.page.locator('.more-fields summary').click();
  await field('Printer').selectOption('P1S-1');
  await pick(field('Spool'), grams === '250' ? 'S-0008' : 'S-0005');
  await field('Filament needed (g)').fill(grams);
  await press('Create job');
};
