/** A printer that clears its own plate, and whose stack is low. */
import type { CommandInput } from '#shared/domain/commands.ts';
import type { Scene } from './scene.ts';

const id = 'MK4S-2';
const ejectSnippet = '; Your own macro\nEJECT_PART HEIGHT={max_layer_z}';

export const SELF_CLEARING: readonly CommandInput[] = [
  {
    type: 'printer.edit',
    id,
    selfClearing: true,
    clears: 'plate',
    maxEjectHeightMm: 60,
    stackSize: 8,
    ejectSnippet,
  },
  { type: 'printer.refill', id, plates: 2 },
];

const stage = 'connected';

export const EJECTION_FORMS = {
  'printer.ejection': {
    name: 'ejection-settings',
    stage,
    screen: 'printers',
    async act({ menu, field }) {
      await menu(id, 'Plate clearing');
      await field('What it clears').selectOption('area');
    },
  },
  'printer.refill': {
    name: 'ejection-refill',
    stage,
    screen: `printers/${id}`,
    act: ({ button }) => button('Refill').last().click(),
  },
} satisfies Readonly<Record<string, Scene>>;

export const EJECTION: Scene = {
  name: 'ejection-panel',
  stage,
  screen: `printers/${id}`,
  act: ({ button }) => button('Refill').last().scrollIntoViewIfNeeded(),
};
