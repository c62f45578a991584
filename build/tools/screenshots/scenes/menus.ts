/** Open menus. */
import { press, type Scene } from './scene.ts';

export const MENUS: readonly Scene[] = [
  {
    name: 'palette',
    stage: 'busy',
    screen: 'printers',
    async act({ page }) {
      await page.keyboard.press('Control+k');
      await page.getByRole('dialog').waitFor();
      await page.keyboard.type('MK4S');
    },
  },
  {
    name: 'shortcuts',
    stage: 'busy',
    screen: 'printers',
    async act({ page }) {
      await page.keyboard.press('?');
      await page.getByRole('dialog').waitFor();
    },
  },
  { name: 'menu', stage: 'busy', screen: 'printers', act: press('More actions for MK4S-2') },
  {
    name: 'menu-start-on',
    stage: 'busy',
    screen: 'jobs',
    async act({ jobMenu, item, page }) {
      await jobMenu('J-0047');
      await item('Start on').press('ArrowRight');
      await page.getByRole('menuitem', { name: /^X1C-2/ }).waitFor();
    },
  },
  { name: 'menu-files', stage: 'busy', screen: 'filament', act: press('Import and export') },
  { name: 'menu-files-activity', stage: 'busy', screen: 'activity', act: press('Import and export') },
  { name: 'person-menu', stage: 'busy', screen: 'printers', act: press('Who are you?') },
  { name: 'theme-menu', stage: 'shopless', screen: 'printers', act: press('Theme') },
];
