import type { Manifest } from './manifest.ts';
import { ON_OFF, type StartOptions } from './start-options.ts';

/** With `auto`, the printer skips a calibration that is still good. */
const AUTO_ON_OFF = { auto: { en: 'Automatic', de: 'Automatisch' }, ...ON_OFF };
const WITHOUT_AUTO = Object.keys(ON_OFF);

const X1 = ['X1', 'X1 Carbon', 'X1E'];
const P1 = ['P1P', 'P1S'];
const A1 = ['A1', 'A1 mini'];
const TWO_NOZZLES = ['H2D', 'H2D Pro', 'H2C', 'X2D'];
const SEVERAL_HOTENDS = [...TWO_NOZZLES, 'H3C', 'P3C'];
const WITH_AUTO = ['P2S', 'H2S', 'A2L', ...SEVERAL_HOTENDS];

/** The models whose start command is known. */
export const BAMBU_MODELS: readonly string[] = [...X1, ...P1, ...A1, ...WITH_AUTO];

/**
 * What each model can do is from Bambu Studio's printer definitions (`resources/printers`). As there, a calibration
 * defaults to `auto` where the model has it, and to `on` otherwise.
 */
export const BAMBU_START_OPTIONS = {
  bedLevelling: {
    label: { en: 'Bed levelling', de: 'Bettnivellierung' },
    choices: AUTO_ON_OFF,
    default: 'on',
    byModel: [
      { models: WITH_AUTO, default: 'auto' },
      { models: [...X1, ...P1, ...A1], default: 'on', choices: WITHOUT_AUTO },
    ],
  },
  flowCalibration: {
    label: { en: 'Flow calibration', de: 'Flusskalibrierung' },
    choices: AUTO_ON_OFF,
    default: 'on',
    byModel: [
      { models: WITH_AUTO, default: 'auto' },
      { models: [...X1, ...A1], default: 'on', choices: WITHOUT_AUTO },
      // The P1 has no sensor for this calibration.
      { models: P1, default: 'off', choices: WITHOUT_AUTO },
    ],
  },
  vibrationCalibration: {
    label: { en: 'Vibration calibration', de: 'Vibrationskalibrierung' },
    choices: ON_OFF,
    // Bambu Studio never asks for this calibration, and the P2S does not support it (Bambuddy, issue 227).
    default: 'off',
    byModel: [{ models: [...X1, ...P1, ...A1, 'H2S', 'H2D', 'H2D Pro', 'H2C'], default: 'on' }],
  },
  nozzleOffsetCalibration: {
    label: { en: 'Nozzle offset calibration', de: 'Düsenversatzkalibrierung' },
    choices: AUTO_ON_OFF,
    default: 'off',
    byModel: [
      { models: SEVERAL_HOTENDS, default: 'auto' },
      { models: [...X1, ...P1, ...A1, ...WITH_AUTO], default: 'off', choices: ['off'] },
    ],
  },
  firstLayerInspection: {
    label: { en: 'First-layer inspection', de: 'Prüfung der ersten Schicht' },
    choices: ON_OFF,
    default: 'off',
    byModel: [{ models: X1, default: 'on' }],
  },
  // Videos fill the card of a printer that nobody attends.
  timelapse: { label: { en: 'Timelapse', de: 'Zeitraffer' }, choices: ON_OFF, default: 'off' },
} satisfies StartOptions;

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
  startOptions: BAMBU_START_OPTIONS,
  traits: { formats: ['3mf'], uniqueIdentity: true },
  // An H2D can report its previous state for 210 s.
  startTimeoutMs: 300_000,
  quirks: ['staleResultDuringStart'],
  lacks: ['history'],
};
