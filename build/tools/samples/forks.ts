/** One sample for each printer maker's slicer. These do not run here, so the files are built after their source code. */
import { forkGcode, type ForkProject } from '#electron/files/slicer/testing/forks.ts';
import { type Model, tray } from './models.ts';

const LAYERS = Array.from({ length: 100 }, () => [0]);

type Sample = Pick<ForkProject, 'slicer' | 'maker' | 'model' | 'bed' | 'heightMm' | 'outlineMm' | 'time'> &
  Readonly<{ filament: ForkProject['filaments'][number]; size: readonly [width: number, depth: number] }>;

const SAMPLES: Readonly<Record<string, Sample>> = {
  'card-holder.gcode': {
    slicer: 'ElegooSlicer 1.3.2.9',
    maker: 'Elegoo',
    model: 'Centauri Carbon',
    bed: [0, 0, 256, 256],
    heightMm: 256,
    size: [90, 30],
    outlineMm: 50,
    time: '34m 12s',
    filament: { type: 'PLA', name: 'Elegoo PLA @ECC', colour: '#3F5B7B' },
  },
  'screw-tray.gcode': {
    slicer: 'Creality_Print V6.0.3.1354',
    maker: 'Creality',
    model: 'K1C',
    bed: [0, 0, 220, 220],
    heightMm: 250,
    size: [80, 60],
    outlineMm: 70,
    time: '41m 5s',
    filament: { type: 'PLA', name: 'Hyper PLA @Creality K1C 0.4 nozzle', colour: '#FDFDFD' },
  },
  'battery-box.gcode': {
    slicer: 'Orca-Flashforge 1.4.2',
    maker: 'Flashforge',
    model: 'Adventurer 5M Pro',
    bed: [-110, -110, 220, 220],
    heightMm: 220,
    size: [60, 40],
    outlineMm: 44,
    time: '28m 40s',
    filament: { type: 'PLA', name: 'Flashforge HS PLA', colour: '#3F5B7B' },
  },
};

/** The files by name. Each has one tray in the middle of the bed. */
export function forkSamples(picture: (model: Model, colour: string) => Uint8Array): Record<string, string> {
  const files = Object.entries(SAMPLES).map(([name, { filament, size, ...printer }]) => {
    const [left, front, bedWidth, bedDepth] = printer.bed;
    const [width, depth] = size;
    const gcode = forkGcode({
      ...printer,
      filaments: [filament],
      objects: [[left + (bedWidth - width) / 2, front + (bedDepth - depth) / 2, width, depth]],
      layers: LAYERS,
      thumbnail: picture(tray(width, depth, 20), filament.colour),
    });
    return [name, gcode] as const;
  });
  return Object.fromEntries(files);
}
