/** A client that is proven on hardware, against the simulated Bambu Lab printer. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { MqttClient } from 'mqtt';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { connectBambu } from '../../../printers/drivers/bambu/bambu.ts';
import { serveBambu } from '../../../printers/drivers/bambu/simulator/bambu.ts';
import { eventually, openDriver } from '../../../printers/drivers/testing/open-driver.ts';
import { cameraPicture } from '../../../printers/simulator/camera.ts';
import { newSpool, SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import { type RunningPrinter, servePrinter } from '../../../printers/simulator/simulated-printers.ts';
import { createTempDir } from '../../support/fixtures.ts';
import { installPython } from '../python.ts';

const pathOf = (relative: string) => fileURLToPath(new URL(relative, import.meta.url));
const SAMPLE = pathOf('../../../cli/demo/samples/screw-bin.gcode.3mf');
const NAME = 'part.gcode.3mf';

let python: string;
beforeAll(async () => {
  python = join(await installPython(new URL('requirements.txt', import.meta.url)), 'bin', 'python');
});

/** A printer with red PLA in the third tray of its AMS, and black PETG on its holder. */
async function simulate(model: string) {
  const printer = new SimulatedPrinter({ printMs: 600_000 });
  printer.load(3, newSpool('PLA', '#ff0000'));
  printer.load(5, newSpool('PETG', '#000000'));
  const running = await servePrinter(serveBambu, {
    printer,
    model,
    tickMs: 0,
    camera: () => cameraPicture(printer, '#ff0000'),
  });
  onTestFinished(() => running.close());
  return running;
}

/** Connects the client. Returns a function that calls a method of its `Printer`, one at a time. */
async function connectClient({ url, secret, identity }: RunningPrinter) {
  const child = spawn(python, [pathOf('client.py'), url, secret, identity]);
  onTestFinished(() => void child.kill('SIGKILL'));
  let log = '';
  child.stderr.on('data', (chunk: Buffer) => (log += chunk.toString()));
  const answers = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  async function call(method: string, ...args: unknown[]): Promise<unknown> {
    child.stdin.write(`${JSON.stringify([method, ...args])}\n`);
    const line = await answers.next();
    const answer = (line.done ? { error: 'It exited.' } : JSON.parse(line.value)) as {
      result?: unknown;
      error?: string;
    };
    if (answer.error !== undefined) throw new Error(`${method}: ${answer.error}\n${log}`);
    return answer.result;
  }
  await call('connect');
  await eventually(() => call('get_state')).toBe('IDLE');
  return call;
}

it('reads the temperatures, the nozzle, the trays and the camera', async () => {
  const running = await simulate('P1S');
  const { printer } = running;
  const call = await connectClient(running);
  const trays = (await call('ams_hub')) as Record<string, object>;
  expect(trays).toMatchObject({ 0: { 2: { tray_type: 'PLA', tray_color: 'FF0000FF' } } });
  expect(Object.keys(trays[0]!)).toEqual(['2']);
  expect(await call('vt_tray')).toMatchObject({ tray_type: 'PETG', tray_color: '000000FF' });
  expect(await call('nozzle_diameter')).toBe(0.4);

  printer.store(NAME);
  printer.toolMap = [3];
  printer.start(NAME);
  printer.advance(120_000);
  expect(printer.nozzle.actual).toBeGreaterThan(100);
  await eventually(async () => [await call('get_percentage'), await call('get_time')]).toEqual([20, 8]);
  expect(await call('get_nozzle_temperature')).toBe(printer.nozzle.actual);
  expect(await call('get_bed_temperature')).toBe(printer.bed.actual);
  await eventually(() => call('get_camera_image')).toEqual([expect.any(Number), expect.any(Number)]);
});

it('uploads, starts, pauses, resumes, stops and deletes', async () => {
  const running = await simulate('P1S');
  const { printer } = running;
  const call = await connectClient(running);
  expect(await call('upload_file', SAMPLE, NAME)).toMatch(/^226/);
  expect(printer.files.get(NAME)?.sizeBytes).toBe((await readFile(SAMPLE)).length);

  await call('start_print', NAME, 1, true, [2]);
  await eventually(() => call('get_state')).toBe('RUNNING');
  expect([printer.run?.file.name, printer.toolMap]).toEqual([NAME, [3]]);
  expect(await call('subtask_name')).toBe(NAME);
  for (const [method, reported, state] of [
    ['pause_print', 'PAUSE', 'paused'],
    ['resume_print', 'RUNNING', 'printing'],
    ['stop_print', 'FAILED', 'cancelled'],
  ] as const) {
    await call(method);
    await eventually(() => call('get_state')).toBe(reported);
    expect(printer.run?.state).toBe(state);
  }
  expect(await call('delete_file', NAME)).toMatch(/^250/);
  expect(printer.files.size).toBe(0);
});

it('uploads every byte of a large file', async () => {
  const running = await simulate('P1S');
  const call = await connectClient(running);
  const path = join(await createTempDir(), NAME);
  await writeFile(path, randomBytes(5_000_000));
  expect(await call('upload_file', path, NAME)).toMatch(/^226/);
  expect(running.printer.files.get(NAME)?.sizeBytes).toBe(5_000_000);
});

type Published = Readonly<{ payload: string; qos: number | undefined }>;
type Fields = Readonly<Record<string, unknown>>;

/** Returns the fields of the last request for each command. */
function commandsOf(published: readonly Published[]): Map<unknown, Fields> {
  return new Map(
    published.flatMap(({ payload, qos }) =>
      Object.entries(JSON.parse(payload) as Record<string, Fields>).map(
        ([section, fields]) => [fields.command, { ...fields, section, qos }] as const,
      ),
    ),
  );
}

/** Lists what differs as `command.field: ours / theirs`. Ids are random. */
function compare(ours: Map<unknown, Fields>, theirs: Map<unknown, Fields>): string[] {
  const show = (name: string, value: unknown) =>
    value === undefined
      ? 'none'
      : /^(sequence|project|subtask|task)_id$/.test(name)
        ? typeof value
        : JSON.stringify(value);
  return [...new Set([...ours.keys(), ...theirs.keys()])].flatMap((command) => {
    const our = ours.get(command);
    const their = theirs.get(command);
    if (!our || !their) return `${String(command)}: only ${our ? 'ours' : 'theirs'}`;
    return Object.keys({ ...our, ...their }).flatMap((name) => {
      const values = [show(name, our[name]), show(name, their[name])];
      return values[0] === values[1] ? [] : `${String(command)}.${name}: ${values.join(' / ')}`;
    });
  });
}

const DIFFERENCES = [
  'extrusion_cali_get: only ours',
  'get_history: only theirs',
  ...['get_version', 'pushall', 'pause', 'resume', 'stop'].flatMap((command) => [
    `${command}.qos: 1 / 0`,
    `${command}.sequence_id: string / none`,
  ]),
  ...['pause', 'resume', 'stop'].map((command) => `${command}.param: "" / none`),
  'pushall.push_target: 1 / none',
  'pushall.version: 1 / none',
  ...[
    'qos: 1 / 0',
    'bed_type: "auto" / "textured_plate"',
    'flow_cali: false / true',
    'auto_bed_leveling: 1 / none',
    'extrude_cali_flag: 0 / none',
    'extrude_cali_manual_mode: 0 / none',
    'nozzle_offset_cali: 0 / none',
    'timelapse: false / none',
    'cfg: "0" / none',
    'bed_levelling: true / none',
    'ams_mapping2: [{"ams_id":0,"slot_id":2}] / none',
    `subtask_name: "${NAME}" / none`,
    'project_id: string / none',
    'subtask_id: string / none',
    'task_id: string / none',
    'profile_id: "0" / none',
    'md5: "" / none',
    'skip_objects: none / null',
  ].map((difference) => `project_file.${difference}`),
];

it('sends the same commands as the driver, apart from what README.md explains', async () => {
  const first = await simulate('P1S');
  const second = await simulate('P1S');
  for (const { printer } of [first, second]) printer.store(NAME);

  const publish = vi.spyOn(MqttClient.prototype, 'publish');
  onTestFinished(() => publish.mockRestore());
  const { driver } = await openDriver(connectBambu, first);
  await driver.start({ name: NAME, plateIndex: 1, trays: [{ tool: 0, slot: 3 }] });
  for (const control of ['pause', 'resume', 'cancel'] as const) await driver.controls[control]!();
  const ours = publish.mock.calls.map(([, payload, options]) => ({
    payload: String(payload),
    qos: options?.qos,
  }));

  const call = await connectClient(second);
  await call('start_print', NAME, 1, true, [2]);
  await call('pause_print');
  // It sends no resume while it believes that the print runs.
  await eventually(() => call('get_state')).toBe('PAUSE');
  await call('resume_print');
  await call('stop_print');
  const theirs = (await call('published')) as Published[];

  const differences = compare(commandsOf(ours), commandsOf(theirs));
  expect(differences.toSorted()).toEqual(DIFFERENCES.toSorted());
  const readme = await readFile(pathOf('README.md'), 'utf8');
  for (const difference of differences) expect(readme).toContain(`\`${/(\w+):/.exec(difference)?.[1]}\``);
});
