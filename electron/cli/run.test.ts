/** The whole CLI against a one-node shop, both in this process. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { MAX_UPLOAD_BYTES } from '#shared/contract/limits.ts';
import { exportShop } from '#shared/transfer/export.ts';
import { shopOf } from '#shared/transfer/testing/shops.ts';
import { testLogger } from '../platform/logging/testing/test-logger.ts';
import { runNode } from '../node/run-node.ts';
import { freePorts } from '../test/support/free-ports.ts';
import { createTempDir } from '../test/support/fixtures.ts';
import { until } from '../test/support/until.ts';
import { listen, runCli } from './testing/run-cli.ts';

let address: string;

const cli = (line: string, ...more: string[]) =>
  runCli(address, [...line.split(' ').filter(Boolean), ...more]);

/** The exit code and the parsed --json output. */
async function json(line: string): Promise<readonly [number | null, unknown]> {
  const { code, stdout, stderr } = await cli(line, '--json');
  expect(stderr).toBe('');
  return [code, JSON.parse(stdout)];
}

async function countPrinters(id: string): Promise<number> {
  const [, rows] = await json('printers list');
  return (rows as { id: string }[]).filter((printer) => printer.id === id).length;
}

beforeAll(async () => {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-cli-'));
  const [http = 0, peerPort = 0] = await freePorts(2);
  const node = await runNode({
    directory,
    http: { host: '127.0.0.1', port: http },
    peerAddress: { host: '127.0.0.1', port: peerPort },
    startupMode: { kind: 'create', shop: 'Northside', name: 'Office' },
    uiDirectory: null,
    build: 'test',
    log: testLogger(),
    onFatal: (cause) => {
      throw cause;
    },
  });
  address = `127.0.0.1:${http}`;
  await until('a leader', async () => (await cli('printers list')).stderr === '');
  return async () => {
    await node.stop();
    await rm(directory, { recursive: true, force: true });
  };
});

describe('arguments', () => {
  it.each(['', 'jobs', 'jobs add', 'members', 'client'])('prints help for "%s"', async (line) => {
    const { code, stdout, stderr } = await cli(line, '--help');
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    for (const part of [`Usage: printraft ${line}`, '--http', 'Exit codes:']) expect(stdout).toContain(part);
    expect(stdout).not.toContain('npm run');
    expect(stdout.includes('--key')).toBe(line === 'jobs add');
  });

  it.each([
    ['', 'Missing command'],
    ['printers', 'Missing command'],
    ['prnters', "Unknown command 'prnters'. Did you mean printers?"],
    ['members bogus', 'Too many arguments'],
    ['printers add --id P1', "Required option '--maker <name>'"],
    ['printers list --id P1', "Unknown option '--id'"],
    ['printers list --key k', "does not support '--key'"],
    ['jobs start', "Missing required argument 'id'"],
    ['jobs start J1 J2', 'Too many arguments'],
    ['jobs start J1 --key ü', '--key must be 1 to 64 printable ASCII'],
    ['jobs list --status a --status b', 'can only be used once'],
    ['import f.csv --key --dry-run', "'--key <key>' argument missing"],
    ['status --http 5100', '--http must be HOST:PORT'],
    ['status --http localhost:0', '--http needs a port'],
    ['spools add --id S --material PLA --colour red --total 1kg', '--total must be a number of grams'],
    ['spools weigh S1', 'either --gross or --remaining'],
    ['jobs add', 'Specify a sliced file'],
    ['jobs add --name a --material PLA --grams 12,5', 'one value per material'],
    ['jobs add a.gcode --copies 2 --parts 3', 'cannot be used with'],
    ['invite --uses 1.5', '--uses must be a whole number'],
    ['invite --hours -1', '--hours must be greater than 0 and at most 4392'],
    ['shop-key f --days x', '--days must be greater than 0 and at most 183'],
    ['members find Office cnc:0', 'Expected an address'],
  ])('exits with 2 for "%s"', async (line, message) => {
    const { code, stdout, stderr } = await cli(line);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toMatch(/^printraft: [^\n]+\n$/);
    expect(stderr).toContain(message);
    expect(await json(line)).toMatchObject([2, { success: false, reason: 'usage' }]);
  });

  it('prints the version without a workstation', async () => {
    expect(await runCli('nowhere:1', ['--version'])).toEqual({
      code: 0,
      stdout: `${__VERSION__}\n`,
      stderr: '',
    });
  });

  it('rejects an empty argument, client --json and an invalid PRINTRAFT_HTTP', async () => {
    expect((await cli('jobs start', '')).code).toBe(2);
    expect((await cli('client --json')).code).toBe(2);
    expect((await runCli('x', ['status'])).stderr).toContain('PRINTRAFT_HTTP must be');
  });

  it('accepts an ID that looks like an option after --', async () => {
    expect(await cli('jobs start -- --json')).toEqual({
      code: 1,
      stdout: '',
      stderr: 'printraft: There is no job --json.\n',
    });
  });
});

describe('records', () => {
  it('adds, lists and updates records', async () => {
    expect(await cli('printers add --id P1 --maker Prusa --model', 'MK4S 印')).toEqual({
      code: 0,
      stdout: 'Added printer P1.\n',
      stderr: '',
    });
    expect((await cli('printers list')).stdout).toMatch(/\nP1 +P1 +Prusa MK4S 印 +Idle /);
    expect((await cli('spools add --id S1 --material pla --colour Black --total 1000')).code).toBe(0);
    expect(await json('spools add --id S2 --material TPU --colour Red --total 500 --remaining 12.5')).toEqual(
      [0, { success: true, id: 'S2', ids: ['S2'] }],
    );
    expect(await json('spools list')).toMatchObject([
      0,
      [
        { id: 'S1', material: 'PLA', colour: 'Black', totalMg: 1_000_000, remainingMg: 1_000_000 },
        { id: 'S2', material: 'TPU', colour: 'Red', totalMg: 500_000, remainingMg: 12_500 },
      ],
    ]);
    for (const id of ['J1', 'J2', 'J/3 ü']) {
      const add = await cli('jobs add --printer P1 --spool S1 --name a.gcode --grams 100 --id', id);
      expect(add).toMatchObject({ code: 0, stdout: `Queued job ${id}.\n` });
    }
    expect((await cli('jobs start J1')).stdout).toBe('Job J1 is now Printing.\n');
    expect((await cli('jobs finish J1')).stdout).toBe('Job J1 is now Done.\n');
    expect((await cli('jobs start J2 --cleared')).stdout).toBe('Job J2 is now Printing.\n');
    expect((await cli('jobs cancel', 'J/3 ü')).stdout).toBe('Job J/3 ü is now Cancelled.\n');
    expect(await json('jobs list --status running')).toMatchObject([0, [{ id: 'J2', status: 'Running' }]]);
    const jobs = await cli('jobs list');
    expect(jobs.stdout).toMatch(/^JOB +STATUS .*\nJ1 +Done .*\nJ2 +Printing .*\nJ\/3 ü +Cancelled .*\n$/);
    expect((await cli('spools list')).stdout).toMatch(/S1 +PLA +Black +900 g +100 g /);
    expect((await cli('prints list --job J1')).stdout).toMatch(
      /\nP-0001 +a.gcode +P1 +J1 +done .* 100 g S1 \(computed\) /,
    );
    expect((await cli('prints correct P-0001 --grams 90')).stdout).toBe(
      'Print P-0001 used 90 g S1 (entered).\n',
    );
    expect((await cli('prints assign P-0001 J2')).code).toBe(1);
    expect((await cli('prints list --without-job')).stdout).toBe('No prints found.\n');
    expect((await cli('export prints')).stdout).toMatch(
      /\nP-0001,a.gcode,P1,J1,,no,done,.*,90,entered,S1: 90 g entered,/,
    );
  });

  it.each([
    ['printers add --id P1 --maker a --model b', 'There is already a'],
    ['spools add --id S9 --material PLA --colour a --total -5', 'must be more than 0'],
    ['jobs add --id J9 --printer nope --spool S1 --name a --grams 1', 'There is no printer nope.'],
    ['jobs add --id J9 --printer P1 --spool S2 --name a --grams 13', '12.5'],
    ['jobs add --id J1 --printer P1 --spool S2 --name a --grams 1', 'There is already a'],
    ['jobs start nope', 'There is no job nope.'],
    ['jobs list --status open', 'status: must be one of Queued'],
  ])('exits with 1 and the reason for %s', async (line, reason) => {
    const { code, stdout, stderr } = await cli(line);
    expect({ code, stdout }).toEqual({ code: 1, stdout: '' });
    expect(stderr).toMatch(/^printraft: [^\n]+\n$/);
    expect(stderr).toContain(reason);
    const document = { success: false, reason: 'refused', error: expect.stringContaining(reason) as string };
    expect(await json(line)).toMatchObject([1, document]);
  });

  it('says Printing in text and Running in JSON', async () => {
    expect(await json('jobs list --status printing')).toMatchObject([0, [{ id: 'J2', status: 'Running' }]]);
    expect((await cli('jobs list --status running')).stdout).toMatch(/\nJ2 +Printing /);
  });

  it('accepts --http, --json and --key before the command', async () => {
    const argv = `--http ${address} --key once printers --json add --id Once --maker a --model b`.split(' ');
    const first = await runCli('overridden:1', argv);
    expect(JSON.parse(first.stdout)).toEqual({ success: true, id: 'Once' });
    expect(await runCli('', argv)).toEqual(first);
    expect(await countPrinters('Once')).toBe(1);
  });
});

describe('import and export', () => {
  const write = async (name: string, text: string) => {
    const path = join(await createTempDir(), name);
    await writeFile(path, text);
    return path;
  };
  const csv = async (detail: string) => (await cli(`export ${detail}`)).stdout;

  it('re-imports a CSV export without changes', async () => {
    for (const detail of ['printers', 'filament', 'spools', 'jobs']) {
      const text = await csv(detail);
      expect(text).toMatch(/^ID,/);
      const path = await write('table.csv', text);
      const { code, stdout, stderr } = await cli('import', path);
      expect({ code, stderr }, detail).toEqual({ code: 0, stderr: '' });
      expect(stdout).toMatch(/table\.csv: 0 added, 0 updated, \d+ unchanged\.\n$/);
    }
    expect(await csv('activity')).toMatch(/^Number,When \(UTC\),Operator.*\r\n1,\d{4}-/);
    expect(JSON.parse(await csv('everything'))).toMatchObject({ format: 'printraft-export' });
  });

  it('imports a full export whose history exceeds the upload limit', async () => {
    const past = JSON.stringify({ note: 'x'.repeat(MAX_UPLOAD_BYTES) });
    const lost = shopOf([{ type: 'filament.create', id: 'Kept', material: 'ASA', colour: 'Teal' }]);
    const text = [...exportShop(lost)].join('').replace('"activity":[', `$&\n${past},`);
    const { stdout, ...ended } = await cli('import', await write('printraft.json', text));
    expect(ended).toEqual({ code: 0, stderr: '' });
    expect(stdout).toContain('printraft.json: 1 added');
    expect(await csv('filament')).toContain('Teal');
  });

  it('writes --out with a byte order mark', async () => {
    const path = join(await createTempDir(), 'kept.csv');
    expect(await cli('export printers --out', path)).toEqual({
      code: 0,
      stdout: `Saved ${path}.\n`,
      stderr: '',
    });
    expect(await readFile(path, 'utf8')).toBe(`\uFEFF${await csv('printers')}`);
    const nowhere = join(path, 'x.csv');
    expect(await cli('export printers --out', nowhere)).toMatchObject({ code: 2, stdout: '' });
  });

  it('previews an import, then applies it once per key', async () => {
    const path = await write('new.csv', 'ID;Material;Colour;Density\nFX;PLA;Olive;1,24\n;PLA;Rust;\n');
    const dry = await cli('import --dry-run', path);
    expect(dry).toMatchObject({ code: 0, stderr: '' });
    expect(dry.stdout).toContain('new.csv contains filament: 2 to add, 0 to update, 0 unchanged.');
    expect(dry.stdout).toMatch(/\nLINE +ACTION +ID\n2 +add +FX\n3 +add +F-\d+ \(or next free ID\)\n/);
    expect(await csv('filament')).not.toContain('Olive');
    const first = await cli('import --key import-once', path);
    expect(first).toMatchObject({ code: 0, stderr: '' });
    expect(first.stdout).toMatch(/^Imported .*: 2 added/);
    expect(await cli('import --key import-once', path)).toEqual(first);
    expect((await csv('filament')).match(/Rust/g)).toHaveLength(1);
  });

  it('rejects an invalid file and reports the line and column of each error', async () => {
    const path = await write(
      'bad.csv',
      'ID,Material,Colour,Hex\nF8,PLA,Sky,#GGG\nF9,PLA,Sea,#0000ff\n,,Mud,\n',
    );
    for (const [line, words] of [
      ['import', 'Nothing was imported'],
      ['import --dry-run', 'Nothing would be imported'],
    ] as const) {
      expect(await cli(line, path)).toEqual({
        code: 1,
        stdout: '',
        stderr: [
          `${path}:2:12: Hex: must be a colour like #1a2b3c`,
          `${path}:4:2: Material: is missing`,
          `printraft: ${words}: the file has 2 errors.`,
          '',
        ].join('\n'),
      });
    }
    const result = await cli('import --json', path);
    expect(result).toMatchObject({ code: 1, stderr: '' });
    expect(JSON.parse(result.stdout)).toMatchObject({
      success: false,
      reason: 'refused',
      errors: [{ line: 2, character: 12 }, { line: 4 }],
    });
    expect(await csv('filament')).not.toMatch(/Sky|Sea|Mud/);
  });

  it('rejects unrecognised and missing files', async () => {
    const path = await write('x.csv', 'ID,Note\nx,y\n');
    const guess = await cli('import', path);
    expect([guess.code, guess.stderr]).toEqual([
      1,
      expect.stringMatching(/Could not detect the kind of file/),
    ]);
    expect((await cli('import --kind spools', path)).stderr).toMatch(/x\.csv:2:1: .*missing/);
    expect((await cli('import --kind reels', path)).code).toBe(2);
    expect((await cli('import', `${path}x`)).code).toBe(2);
  });

  it('detects data from the original Python system', async () => {
    const state = { printers: { PO: { company: 'Prusa', model: 'MK2' } }, filaments: {}, jobs: {} };
    const path = await write('state_node_5001.json', JSON.stringify(state));
    const done = await cli('import', path);
    expect(done).toMatchObject({ code: 0, stderr: '' });
    expect(done.stdout).toMatch(/1 added.*\n\nPATH +ACTION +ID\nprinters\.PO +added +PO\n$/s);
    expect(await countPrinters('PO')).toBe(1);
  });
});

describe('client', () => {
  it('runs every menu entry from a pipe', async () => {
    const answers = [
      '1',
      'MP',
      'Bambu',
      'P1S',
      '1',
      'MP',
      'Bambu',
      'P1S',
      '2',
      '3',
      'MS',
      'petg',
      'Blue',
      '800',
      '3',
      'MT',
      'petg',
      'Blue',
      'heavy',
      '4',
      '5',
      'MJ',
      'MP',
      'MS',
      'b.gcode',
      '25.5',
      '6',
      '7',
      'MJ',
      'running',
      '7',
      'MJ',
      'Queued',
      'nine',
      '8',
    ];
    const { code, stdout, stderr } = await runCli(address, ['client'], `${answers.join('\n')}\n`);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    const responses = [...stdout.matchAll(/Response: (.*)/g)].map((match) => match[1]);
    expect(responses).toEqual([
      'Operation completed successfully',
      'Error: Invalid or duplicate printer ID',
      'Operation completed successfully',
      'Error: Weight must be a number of grams such as 12.5.',
      'Operation completed successfully',
      'Operation completed successfully',
      'Error: Invalid status transition: Running → Queued',
    ]);
    expect(stdout).toContain('Printer ID: MP\nCompany: Bambu\nModel: P1S\n');
    expect(stdout).toContain('Filament ID: MS\nType: PETG\nColor: Blue\nRemaining Weight: 800g\n');
    expect(stdout).toContain('Job ID: MJ\nPrinter: MP\nFilament: MS\nStatus: Queued\nPrint Weight: 25.5g\n');
    expect(stdout).toContain('There is no choice "nine"');
    expect(stdout).toMatch(/Goodbye!\n$/);
  });

  it('discards an incomplete form at the end of input', async () => {
    expect(await runCli(address, ['client'], '1\nHalf\nPrusa\n')).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/Goodbye!\n$/) as string,
    });
    expect(await countPrinters('Half')).toBe(0);
  });
});

describe('without a workstation', () => {
  const commands = ['status', 'printers list', 'printers add --id X --maker a --model b'];

  it.each(commands)('%s exits with 3 if the port is closed', async (line) => {
    const [port = 0] = await freePorts(1);
    const { code, stdout, stderr } = await runCli(`127.0.0.1:${port}`, line.split(' '));
    expect({ code, stdout }).toEqual({ code: 3, stdout: '' });
    expect(stderr).toContain(`Cannot connect to a workstation at 127.0.0.1:${port}`);
  });

  it.each(['<!doctype html>', '{"printers":[]}'])(
    'exits with 3 if the server responds with %s',
    async (body) => {
      const other = `127.0.0.1:${await listen(createServer((_, response) => response.end(body)))}`;
      const stderr = `printraft: The server at ${other} is not a PrintRaft workstation.\n`;
      for (const line of commands)
        expect(await runCli(other, line.split(' '))).toEqual({ code: 3, stdout: '', stderr });
    },
  );

  it.each([
    ['{"items":[{"id":"O-0001"}]}', 'runs a different version'],
    ['<!doctype html>', 'is not a PrintRaft workstation'],
  ])('says of a server that takes the token and responds with %s that it %s', async (body, reason) => {
    const other = `127.0.0.1:${await listen(createServer((_, response) => response.end(body)))}`;
    const { code, stderr } = await runCli(other, ['orders', 'list'], '', { PRINTRAFT_TOKEN: 'token' });
    expect(code).toBe(3);
    expect(stderr).toContain(`${other} ${reason}`);
  });

  it('keeps the menu running', async () => {
    const [port = 0] = await freePorts(1);
    const { code, stdout } = await runCli(
      `127.0.0.1:${port}`,
      ['client'],
      '2\n1\na\nb\nc\n5\na\nb\nc\nd\n5\n8\n',
    );
    expect(code).toBe(0);
    expect(stdout.match(/Error: Cannot connect to a workstation at/g)).toHaveLength(5);
  });
});
