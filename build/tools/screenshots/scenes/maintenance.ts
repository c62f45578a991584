/** Maintenance tasks and spool labels. */
import { scan } from '#renderer/test/support/scanner.ts';
import { menu, press, type Scene } from './scene.ts';
import { selectSpools } from './selected.ts';

const PRINTER = { stage: 'automatic', screen: 'printers/MK4S-2' } as const;

export const MAINTENANCE_FORMS = {
  'task.create': { name: 'maintenance-add', ...PRINTER, act: press('Add task') },
  'task.edit': { name: 'maintenance-edit', ...PRINTER, act: menu('Replace the nozzle', 'Edit') },
  'task.complete': { name: 'maintenance-done', ...PRINTER, act: press('Mark as done: Replace the nozzle') },
  'spools.label': {
    name: 'label-print',
    stage: 'busy',
    screen: 'filament',
    async act(driver) {
      await selectSpools(driver);
      await driver.press('Print labels…');
    },
  },
  'spool.scan': {
    name: 'label-scan',
    stage: 'busy',
    screen: 'printers',
    async act({ page, dialog }) {
      await scan(page, 'S-0001');
      await dialog().waitFor();
    },
  },
} satisfies Record<string, Scene>;

export const MAINTENANCE: Scene = { name: 'maintenance-page', ...PRINTER, fullPage: true };
