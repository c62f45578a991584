import type { Manifest } from './manifest.ts';
import { ON_OFF, type StartOptions } from './start-options.ts';

/** The choices of ElegooSlicer's print dialog. */
export const ELEGOO_MQTT_START_OPTIONS = {
  bedLevelling: { label: { en: 'Bed levelling', de: 'Bettnivellierung' }, choices: ON_OFF, default: 'on' },
  plateSide: {
    label: { en: 'Plate side', de: 'Plattenseite' },
    choices: {
      textured: { en: 'Textured (A)', de: 'Strukturiert (A)' },
      smooth: { en: 'Smooth (B)', de: 'Glatt (B)' },
    },
    default: 'textured',
  },
  // Videos fill the storage of a printer that nobody attends.
  timelapse: { label: { en: 'Timelapse', de: 'Zeitraffer' }, choices: ON_OFF, default: 'off' },
} satisfies StartOptions;

export const elegooMqtt: Manifest = {
  name: 'Elegoo Centauri Carbon 2',
  address: {
    schemes: { mqtt: 1883 },
    portParameters: ['http', 'camera', 'discovery'],
    example: '192.168.1.50',
  },
  fields: {
    secret: {
      label: 'accessCode',
      help: {
        en: 'Turn on LAN Only in the printer’s network settings. If no code is shown there, leave this empty; anyone on your network can then control the printer.',
        de: 'In den Netzwerkeinstellungen des Druckers „Nur LAN“ einschalten. Steht dort kein Code, leer lassen; dann kann jeder im Netzwerk den Drucker steuern.',
      },
    },
    serial: true,
  },
  startOptions: ELEGOO_MQTT_START_OPTIONS,
  traits: { formats: ['gcode'], uniqueIdentity: true, experimental: true },
  // pycentauri allows a start 90 s.
  startTimeoutMs: 90_000,
  // The name and the result are separate fields, and nothing says that they change together.
  quirks: ['staleResultDuringStart'],
  // Only the history may still have the name of a print that has ended.
  lacks: ['namedResults'],
};
