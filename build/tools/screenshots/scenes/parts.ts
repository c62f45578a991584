/** Jobs made from library files and counted in parts. */
import type { Scene } from './scene.ts';

export const PARTS: readonly Scene[] = [
  {
    name: 'parts-edit-job',
    stage: 'library',
    screen: 'jobs',
    act: ({ jobMenu }) => jobMenu('J-0007', 'Edit'),
  },
  {
    name: 'parts-new-job',
    stage: 'library',
    screen: 'jobs',
    async act({ page, press, field }) {
      await press('New job');
      await field('Part').click();
      await page.getByRole('option', { name: 'parts-box #2' }).click();
    },
  },
];
