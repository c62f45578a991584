import type { Manifest } from './manifest.ts';
import { ON_OFF, type StartOptions } from './start-options.ts';

export const CREALITY_PORTS = { ws: 9999, http: 80, camera: 8080 } as const;

export const CREALITY_START_OPTIONS = {
  // Calibration includes levelling, and takes several minutes. Without it, the printer uses its stored mesh.
  calibration: {
    label: { en: 'Print calibration', de: 'Druckkalibrierung' },
    choices: ON_OFF,
    default: 'off',
  },
} satisfies StartOptions;

export const creality: Manifest = {
  name: 'Creality K1, K2, Hi',
  otherNames: ['Creality Ender-3 V3, V3 KE'],
  address: {
    // Slicers show the printer's address with `http://`.
    schemes: { ws: CREALITY_PORTS.ws, http: CREALITY_PORTS.http },
    portParameters: Object.keys(CREALITY_PORTS),
    example: '192.168.1.50',
  },
  fields: {},
  startOptions: CREALITY_START_OPTIONS,
  traits: { formats: ['gcode'], uniqueIdentity: false, experimental: true },
  quirks: ['staleResultDuringStart'],
  lacks: ['startAnswer'],
};
