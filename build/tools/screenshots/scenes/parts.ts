/** Jobs made from library files and counted in parts. */
import type { Scene } from './scene.ts';

export const PARTS: readonly Scene[] = [
  { name: 'parts-edit-job', stage: 'library', screen: 'jobs', act: ({ menu }) => menu('J-0007', 'Edit') },
  {
    name: 'parts-new-job',
    stage: 'library',
    screen: 'jobs',
    async act({ press, field }) {
      await press('New job');
      const project = field('Library file').locator('option', { hasText: 'parts-box' });
      await field('Library file').selectOption(await project.getAttribute('value'));
      await field('Plate in file').selectOption('2');
      await field('Sliced for').fill('Bambu Lab H2S');
    },
  },
];
