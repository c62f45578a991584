import { HTTP_ADDRESS } from './address.ts';
import type { Manifest } from './manifest.ts';

export const moonraker: Manifest = {
  name: 'Klipper (Moonraker)',
  otherNames: [
    'Creality, rooted',
    'Elegoo Neptune 4',
    'Elegoo OrangeStorm',
    'QIDI',
    'Snapmaker U1',
    'Sovol',
    'Voron',
  ].map((printer) => `${printer} (Klipper)`),
  address: { ...HTTP_ADDRESS, example: 'voron.local:7125' },
  fields: {
    secret: {
      label: 'apiKey',
      isRare: true,
      help: {
        en: 'Usually not needed. If Moonraker requires a key, Fluidd shows it under Settings > Authentication.',
        de: 'Meist nicht nötig. Verlangt Moonraker einen Schlüssel, steht er in Fluidd unter Einstellungen > Authentifizierung.',
      },
    },
  },
  traits: { formats: ['gcode'], uniqueIdentity: false },
  // KIAUH numbers further instances upwards, and one Mainsail or Fluidd serves them all.
  webPage: { apiPorts: [7125, 7126, 7127, 7128] },
  quirks: ['queuedStart'],
};
