import { HTTP_ADDRESS } from './address.ts';
import type { Manifest } from './manifest.ts';

export const octoprint: Manifest = {
  name: 'OctoPrint',
  address: { ...HTTP_ADDRESS, example: 'octopi.local' },
  fields: {
    secret: {
      label: 'apiKey',
      help: {
        en: 'Create a key in OctoPrint under User Settings > Application Keys.',
        de: 'Einen Schlüssel in OctoPrint unter Benutzereinstellungen > Application Keys erstellen.',
      },
    },
  },
  webPage: {},
  traits: { formats: ['gcode'], uniqueIdentity: false },
  quirks: ['lastRunOfEachFile'],
  lacks: ['runIds'],
};
