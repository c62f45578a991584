import type { Manifest } from './manifest.ts';
import { ON_OFF, type StartOptions } from './start-options.ts';

/** The choices of the print dialog on the printer's web page. */
export const SDCP_START_OPTIONS = {
  bedLevelling: { label: { en: 'Bed levelling', de: 'Bettnivellierung' }, choices: ON_OFF, default: 'on' },
  // Each side has its own bed mesh.
  plateSide: {
    label: { en: 'Plate side', de: 'Plattenseite' },
    choices: {
      printer: { en: 'As set on the printer', de: 'Wie am Drucker eingestellt' },
      textured: { en: 'Textured (A)', de: 'Strukturiert (A)' },
      smooth: { en: 'Smooth (B)', de: 'Glatt (B)' },
    },
    default: 'printer',
  },
  // Videos fill the storage of a printer that nobody attends.
  timelapse: { label: { en: 'Timelapse', de: 'Zeitraffer' }, choices: ON_OFF, default: 'off' },
} satisfies StartOptions;

export const elegooSdcp: Manifest = {
  name: 'Elegoo Centauri Carbon',
  address: {
    // People paste the address of the printer's web page.
    schemes: { ws: 3030, http: 80 },
    portParameters: ['http', 'camera', 'discovery'],
    example: '192.168.1.50',
  },
  fields: {},
  startOptions: SDCP_START_OPTIONS,
  webPage: { apiPorts: [3030] },
  traits: { formats: ['gcode'], uniqueIdentity: true, experimental: true },
  // The status forgets the name of a print that has ended. Only the history has it, and a person can clear that.
  lacks: ['namedResults'],
};
