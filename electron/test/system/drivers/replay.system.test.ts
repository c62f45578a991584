import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, vi } from 'vitest';
import { DRIVER_KINDS, type DriverKind } from '#shared/drivers/manifests.ts';
import { newSpool, SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import { connectRecorder } from '../../../printers/recording/testing/record.ts';
import { formatStates, parseRecording, replay } from '../../../printers/recording/testing/replay.ts';

const FOLDER = fileURLToPath(new URL('../../../printers/recording/recordings/', import.meta.url));
const TIMEOUT_MS = 60_000;

it.each(readdirSync(FOLDER).filter((name) => name.endsWith('.jsonl')))(
  'replays %s',
  async (name) => {
    const states = formatStates(await replay(readFileSync(FOLDER + name, 'utf8')));
    expect(states).not.toEqual([]);
    await expect(`${states.join('\n')}\n`).toMatchFileSnapshot(FOLDER + name.replace(/jsonl$/, 'states.txt'));
  },
  TIMEOUT_MS,
);

const withoutNames = (states: string[]) =>
  states.map((line) => line.replace(/Lovelace_ring|<\w+-\d+>/, 'FILE'));

async function recordPrint(kind: DriverKind) {
  const { printer, driver, reports, reported, record, print } = await connectRecorder(kind, {
    identity: 'SIM-7125',
  });
  const recording = record();
  await print('Lovelace_ring');
  printer.advance(200_000);
  await driver.controls.pause?.();
  await reported({ state: 'paused' });
  await driver.controls.resume?.();
  await reported({ state: 'printing' });
  printer.finish();
  await reported({ state: 'idle', outcome: 'done' });
  recording.stop();
  return { states: withoutNames(formatStates(reports)), text: await recording.text };
}

describe.each(DRIVER_KINDS)('a recording of %s', { timeout: TIMEOUT_MS }, (kind) => {
  it('replays to the states that were seen live', async () => {
    const { states, text } = await recordPrint(kind);
    expect(parseRecording(text)[0]).toMatchObject({ driver: kind, printraft: __VERSION__ });
    expect(text).toMatch(/"filename":"<file-1>|"STOR <file-1>/);
    const unknownFields = new Set(text.match(/.{20}"<text-\d+>":./g));
    expect([...unknownFields], 'The vocabulary lacks a word of these fields').toEqual([]);
    expect(withoutNames(formatStates(await replay(text)))).toEqual(states);
  });

  it('replays if it began in mid-print, long after the printer was connected', async () => {
    const { printer, driver, reported, record, print } = await connectRecorder(kind);
    const now = performance.now.bind(performance);
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + 3_600_000);
    await print('Lovelace_ring');
    const recording = record();
    await driver.status();
    printer.finish();
    await reported({ state: 'idle', outcome: 'done' });
    recording.stop();
    const text = await recording.text;
    clock.mockRestore();
    expect(text).not.toMatch(/"form"|"STOR /);
    const states = formatStates(await replay(text)).join('\n');
    expect(states).toMatch(/^idle\nprinting, <.*\n(.*\n)*idle, .*done$/);
  });
});

it.each([
  ...(['bambu', 'elegoo-sdcp', 'elegoo-mqtt', 'creality', 'flashforge'] as const).map(
    (kind) => [kind, undefined] as const,
  ),
  ...['happy-hare', 'afc', 'snapmaker-u1', 'qidi-box'].map((changer) => ['moonraker', changer] as const),
] as const)('keeps the slots and nozzles of %s %s', { timeout: TIMEOUT_MS }, async (kind, changer) => {
  const printer = new SimulatedPrinter();
  printer.slots = [newSpool('PLA', '#ffffff', { tag: '5AE1C39B' }), null, newSpool('PETG', '#1eff6f'), null];
  printer.feeding = 3;
  const { reports, record } = await connectRecorder(kind, { printer, ...(changer && { changer }) });
  const recording = record();
  recording.stop();
  const { nozzles, toolMapping, trays } = reports.at(-1) ?? expect.unreachable();
  expect(trays).toContainEqual(expect.objectContaining({ material: 'PETG' }));
  expect((await replay(await recording.text)).at(-1)).toMatchObject({
    nozzles,
    toolMapping,
    trays: trays.map((tray) => ({ ...tray, tag: tray.tag && (expect.any(String) as string) })),
  });
});

it('tolerates a driver that asks for more than was recorded', async () => {
  const { states, text } = await recordPrint('moonraker');
  const older = text.replace(/^.*"path":"\/server\/(webcams|database|files\/metadata).*\n/gm, '');
  expect(older.length).toBeLessThan(text.length);
  expect(withoutNames(formatStates(await replay(older)))).toEqual(states);
});
