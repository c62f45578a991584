import { Readable } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { servePrinter } from '../../simulator/simulated-printers.ts';
import { openDriver, problemOf, testUpload } from '../testing/open-driver.ts';
import { connectMoonraker } from './moonraker.ts';
import { serveMoonraker } from './simulator/moonraker.ts';

const FILE = [
  ';TIME:60',
  'M486 T1',
  'M73 P0 R1',
  'MMU_START_SETUP TOOLS=!referenced_tools! COLORS=!colors!',
  'T0 ; first',
  'M486 S0',
  'G1 X1 Y1 E1',
  '; CP TOOLCHANGE END',
  'G1 X2 E2',
  'T2',
  '; filament_type = PLA',
].join('\r\n');
const labelled = (text: string) =>
  text
    .replaceAll('\r\n', '\n')
    .replace(
      'M486 T1',
      '\n\n; Pre-Processed for Cancel-Object support by preprocess_cancellation v0.2.0\n; 2 known objects\n' +
        'EXCLUDE_OBJECT_DEFINE NAME=0 CENTER=1.000,1.000\n; M486 T1',
    )
    .replace('M486 S0', 'EXCLUDE_OBJECT_START NAME=0\n; M486 S0');
const estimated = (text: string) =>
  `${text.replace(':60', ':4000').replace('R1', 'R67')}\n; Processed by klipper_estimator v3.7.3, no slicer detected\n`;
const forChanger = (text: string) =>
  `; processed by HappyHare\n${text}\n; referenced_tools = 0,2\n`
    .replaceAll('\r\n', '\n')
    .replace('!referenced_tools! COLORS=!colors!', '0,2 COLORS=FF8000,0000FF')
    .replace('T0 ; first', 'MMU_CHANGE_TOOL TOOL=0 NEXT_POS="1,1" ; T0')
    .replace('TOOLCHANGE END', '$&\n_MMU_STEP_SET_ACTION RESTORE=1')
    .replace('T2', 'T2\nMMU_CHANGE_TOOL TOOL=2 ; T2');

it.each<[string, string | null, (text: string) => string]>([
  ['unchanged', null, (text) => text],
  ['with object labels', null, labelled],
  ['with new estimates', null, estimated],
  ['with both', null, (text) => estimated(labelled(text))],
  ['for Happy Hare', null, forChanger],
  ['for Happy Hare, with labels', null, (text) => labelled(forChanger(text))],
  [
    'for Happy Hare, with another tool',
    'fileDiffers',
    (text) => forChanger(text).replace('TOOL=0', 'TOOL=1'),
  ],
  ['for Happy Hare, with another byte', 'fileDiffers', (text) => forChanger(text.replace('X2', 'X3'))],
  ['with another byte', 'fileDiffers', (text) => text.replace('X2', 'X3')],
  ['without its last byte', 'fileDiffers', (text) => text.slice(0, -1)],
  ['with the end of another', 'fileDiffers', (text) => `${text}\nG1 X9\n`],
  ['with labels that no processor added', 'fileDiffers', (text) => `EXCLUDE_OBJECT_START NAME=0\n${text}`],
  ['with labels and another byte', 'fileDiffers', (text) => labelled(text.replace('X2', 'X3'))],
  ['with labels and cut short', 'fileDiffers', (text) => labelled(text.slice(0, -3))],
])('reads a file that is stored %s as %s', async (_, problem, change) => {
  const running = await servePrinter(serveMoonraker, { tickMs: 0 });
  onTestFinished(() => running.close());
  running.server.settings.damage = (content) => Buffer.from(change(content.toString()));
  const { driver } = await openDriver(connectMoonraker, running, { pollMs: 3_600_000 });
  // Small chunks split lines and line endings.
  const chunks = FILE.match(/[^]{1,3}/g)!.map((chunk) => Buffer.from(chunk));
  const file = testUpload('a.gcode', {
    sizeBytes: FILE.length,
    open: () => Promise.resolve(Readable.from(chunks)),
  });
  expect(await problemOf(driver.upload(file))).toBe(problem);
});
