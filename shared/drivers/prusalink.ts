import { HTTP_ADDRESS } from './address.ts';
import type { Manifest } from './manifest.ts';

export const prusalink: Manifest = {
  name: 'PrusaLink',
  address: { ...HTTP_ADDRESS, example: '192.168.1.50' },
  fields: {
    secret: {
      label: 'password',
      help: {
        en: 'The printer shows it under Settings > Network > PrusaLink.',
        de: 'Der Drucker zeigt es unter Einstellungen > Netzwerk > PrusaLink.',
      },
    },
  },
  webPage: {},
  traits: { formats: ['gcode', 'bgcode'], uniqueIdentity: true },
  lacks: ['namedResults', 'history'],
};
