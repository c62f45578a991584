import type { Manifest } from './manifest.ts';

export const bambu: Manifest = {
  name: 'Bambu Lab',
  address: { schemes: { mqtts: 8883 }, portParameters: ['ftp', 'camera'], example: '192.168.1.50' },
  fields: {
    secret: {
      label: 'accessCode',
      help: {
        en: 'Turn on LAN Only and Developer Mode in the printer’s network settings. The code is shown there.',
        de: 'In den Netzwerkeinstellungen des Druckers „Nur LAN“ und den Entwicklermodus einschalten. Dort steht auch der Code.',
      },
    },
    serial: true,
  },
  traits: { formats: ['3mf'], uniqueIdentity: true, reportsUsage: false },
  // An H2D can report its previous state for 210 s.
  startTimeoutMs: 300_000,
  quirks: ['staleResultDuringStart'],
};
