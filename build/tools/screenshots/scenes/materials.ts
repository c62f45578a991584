/** Jobs with several materials, a spool that runs out, and orders that wait for filament. */
import { pick } from '#renderer/test/support/pick.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { menu, press, type Scene } from './scene.ts';

const SPOOLS = [
  ['PLA+', 'Red', 60, 'XL-1', 1],
  ['PLA+', 'Red', 1_040, 'XL-1', 2],
  ['PETG', 'Gray', 700, 'XL-1', 3],
  ['PLA', 'Jade White', 45, 'XL-2', 1],
  ['PLA', 'Jade White', 900, null, null],
  ['PLA', 'Galaxy Black', 500, 'XL-2', 2],
  ['PLA', 'Blue', 800, null, null],
] as const;

const sliced = (material: string, colour: string, grams: number) => ({
  material,
  colour,
  colourRequired: false,
  weightMg: grams * 1_000,
});

export const MATERIALS_SHOP: readonly CommandInput[] = [
  ...['XL-1', 'XL-2'].map(
    (id) => ({ type: 'printer.create', id, maker: 'Prusa', model: 'XL', slots: 5 }) as const,
  ),
  ...SPOOLS.flatMap(([material, colour, grams, printer, slot], index): CommandInput[] => {
    const id = `S-000${index + 1}`;
    const filament = { product: { maker: 'Northwind', material, colour } };
    return [
      { type: 'spool.create', id, filament, totalMg: 1_000_000, remainingMg: grams * 1_000 },
      { type: 'spool.move', id, printer, slot },
    ];
  }),
  {
    type: 'job.create',
    file: 'exit-sign.gcode',
    estimateSeconds: 14_400,
    materials: [sliced('PLA', '#ff0000', 200), sliced('PETG', '#808080', 20)],
  },
  { type: 'job.start', id: 'J-0001', printer: 'XL-1', spool: 'S-0001' },
  {
    type: 'job.create',
    file: 'door-plates.gcode',
    materials: [
      sliced('PLA', '#ffffff', 80),
      sliced('PLA', '#000000', 12),
      { material: 'PLA', colour: 'Blue', weightMg: 6_000 },
    ],
  },
  {
    type: 'job.create',
    file: 'vent-cover.gcode',
    material: 'ASA',
    colour: 'Black',
    weightMg: 300_000,
    copies: 2,
  },
  { type: 'job.create', file: 'crate.gcode', material: 'PETG', colour: 'Grey', weightMg: 400_000, copies: 3 },
];

const stage = 'materials';

export const MATERIALS: readonly Scene[] = [
  ...['jobs', 'printers', 'filament'].map((screen): Scene => ({
    name: `materials-${screen}`,
    stage,
    screen,
  })),
  { name: 'materials-edit', stage, screen: 'jobs', act: ({ jobMenu }) => jobMenu('J-0002', 'Edit') },
  {
    name: 'materials-start',
    stage,
    screen: 'jobs',
    async act(driver) {
      await driver.jobMenu('J-0002', 'Start with options…');
      await pick(driver.field('Spool for material 1'), 'S-0004');
    },
  },
  { name: 'materials-failed', stage, screen: 'printers', act: press('Failed…') },
  { name: 'materials-change-spool', stage, screen: 'printers', act: menu('XL-1', 'Change spool…') },
];
