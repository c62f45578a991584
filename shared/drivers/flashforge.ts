import type { Manifest } from './manifest.ts';
import { ON_OFF, type StartOptions } from './start-options.ts';

export const FLASHFORGE_PORT = 8898;

/** FlashForge's slicer offers flow calibration and timelapses only for other models. */
export const FLASHFORGE_START_OPTIONS = {
  bedLevelling: { label: { en: 'Bed levelling', de: 'Bettnivellierung' }, choices: ON_OFF, default: 'on' },
} satisfies StartOptions;

export const flashforge: Manifest = {
  name: 'FlashForge Adventurer 5M, AD5X',
  address: { schemes: { http: FLASHFORGE_PORT }, portParameters: ['discovery'], example: '192.168.1.50' },
  fields: {
    secret: {
      label: 'accessCode',
      help: {
        en: 'Turn on LAN mode under Network Mode in the printer’s settings. The code is shown there as Printer ID.',
        de: 'In den Einstellungen des Druckers unter Netzwerkmodus den LAN-Modus einschalten. Der Code steht dort als Drucker-ID.',
      },
    },
    serial: true,
  },
  startOptions: FLASHFORGE_START_OPTIONS,
  // The printers also take a 3MF, but a start cannot name its plate.
  traits: { formats: ['gcode'], uniqueIdentity: true, experimental: true },
  lacks: ['deletion', 'runIds', 'history'],
};
