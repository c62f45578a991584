/** The commands for printers, filament, jobs and files, against a real HTTP server. */
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { fileRecord } from '#shared/domain/testing/files.ts';
import { box, textStlOf } from '../../files/models/testing/models.ts';
import { samplePath } from '../../files/slicer/testing/files.ts';
import { imitatedProfile, STUDIO } from '../../files/slicing/testing/imitation.ts';
import { createTempDir } from '../../test/support/fixtures.ts';
import { shareServer } from '../../test/support/shared-server.ts';
import { listen, runCli } from '../testing/run-cli.ts';

const served = await shareServer();

const cli = (line: string, ...more: string[]) =>
  runCli(`127.0.0.1:${served.http.address.port}`, [...line.split(' '), ...more]);

/** Returns the output of a command that must succeed without a warning. */
async function ok(line: string, ...more: string[]): Promise<string> {
  const { stdout, ...ended } = await cli(line, ...more);
  expect(ended, `${line}\n${stdout}`).toEqual({ code: 0, stderr: '' });
  return stdout;
}
const json = async (line: string, ...more: string[]): Promise<unknown> =>
  JSON.parse(await ok(line, ...more, '--json'));
const failure = (code: number, message: RegExp) => ({
  code,
  stdout: '',
  stderr: expect.stringMatching(message) as string,
});
const gramsLeft = () => [...served.solo.shop.spools.values()].map(({ remainingMg }) => remainingMg / 1_000);

beforeEach(async () => {
  await ok('printers add --maker Prusa --model XL --name Goliath --slots 5');
  await ok('filaments add --material PLA --colour Black --net 1000 --empty 200');
  await ok('spools add --filament F-0001 --count 2');
  await ok('spools add --material PETG --colour Red --total 1000');
  await ok('spools move S-0001 --printer goliath');
  await ok('spools move S-0003 --printer PR-0001 --slot 2');
});

describe('printers', () => {
  it('shows the state and the name in lists and refusals', async () => {
    expect(await ok('printers rename Goliath David')).toBe('Renamed Goliath to David.\n');
    await ok('jobs add --name Hook --material PLA --grams 10 --copies 2');
    await ok('jobs start J-0001 --printer David');
    expect(await ok('printers list')).toMatch(
      /\nPR-0001 +David +Prusa XL +Printing +J-0001 +S-0001, S-0003\n$/,
    );
    expect(await json('printers list --state printing')).toMatchObject([{ state: 'printing' }]);
    expect(await ok('printers list --state idle')).toBe('No printers found.\n');
    expect(await ok('jobs finish J-0001')).toBe('Job J-0001 is now Queued (1 of 2 done).\n');
    expect(await cli('jobs start J-0001 --printer David')).toEqual(failure(1, /on David: .*plate/));
    await ok('printers clear David');
    expect(await ok('printers list')).toContain('Idle');
    await ok('printers maintenance David on');
    expect(await ok('queue')).toMatch(/J-0001 +Hook .*Waiting: .*maintenance/);
    expect(await ok('jobs preflight J-0001')).toMatch(/ No +maintenance \(End the maintenance\)/);
  });

  it('does not guess between printers with the same name', async () => {
    await ok('printers add --maker Prusa --model XL --name Goliath');
    expect(await cli('printers clear Goliath')).toEqual(failure(1, /PR-0001, PR-0002/));
  });
});

describe('filament', () => {
  it('weighs and moves spools, and totals them by product', async () => {
    expect(await ok('spools weigh S-0001 --gross 1240')).toBe('Spool S-0001 has 1040 g left.\n');
    await ok('spools weigh S-0002 --remaining 12.5');
    await ok('spools move S-0002 --location Shelf');
    expect(await ok('spools list --state low')).toMatch(
      /^ID .*\nS-0002 +PLA Black +12.5 g +0 g +low +Shelf\n$/,
    );
    expect(await ok('spools list --printer Goliath')).toContain('Goliath, slot 2');
    expect(await ok('filaments list --material pla')).toMatch(/^ID .*\nF-0001 +PLA Black +2 +1052.5 g .*\n$/);
  });

  it('saves an implausible weight only with --anyway', async () => {
    for (const line of ['spools weigh S-0001 --remaining 9700', 'spools add --filament F-0001 --total 1']) {
      expect(await cli(line)).toEqual(failure(1, /really.*--anyway/));
      await ok(`${line} --anyway`);
    }
  });

  it('lists more than one page', async () => {
    await ok('spools add --filament F-0001 --count 500');
    expect(await json('spools list')).toHaveLength(503);
  });
});

describe('jobs', () => {
  it('names the option that a start is missing', async () => {
    await ok('printers add --name Empty --maker Prusa --model MK4S');
    await ok('jobs add --name Hook --material PLA --grams 10');
    expect(await cli('jobs start J-0001')).toEqual(failure(1, /Use --printer/));
    await ok('spools move S-0003 --printer Empty');
    expect(await cli('jobs start J-0001 --printer Empty')).toEqual(failure(1, /Use --spool/));
  });

  it('starts without a spool record', async () => {
    await ok('jobs add --name Hook --material ASA --colour White --grams 10 --copies 3 --printer Goliath');
    const print = async (options: string) => {
      await ok(`jobs start J-0001 --cleared ${options}`.trim());
      await ok('jobs finish J-0001');
      return [...served.solo.shop.prints.values()].at(-1)?.usage;
    };
    expect(await print('')).toMatchObject([{ slot: 3, spool: null, usedMg: 10_000 }]);
    expect(await print('--slot 5')).toMatchObject([{ slot: 5 }]);
    await ok('printers filament Goliath asa White --slot 4');
    expect(await print('')).toMatchObject([{ slot: 4 }]);
    await ok('printers filament Goliath --slot 4');
    expect(served.solo.shop.printers.get('PR-0001')?.stated).toEqual([]);
  });

  it('records the usage of each material, once per key', async () => {
    await ok('jobs add --name Sign --material PLA,PETG --grams 80,20 --printer Goliath');
    await ok('jobs start J-0001 --spool S-0001,S-0003');
    expect(await cli('jobs fail J-0001 --grams 1,2,3')).toEqual(failure(2, /the job has 2/));
    const fail = 'jobs fail J-0001 --grams 10,5 --key once';
    expect(await ok(fail)).toBe(await ok(fail));
    await ok('jobs start J-0001 --cleared');
    const change = 'jobs change-spool J-0001 --from S-0001 --spool S-0002 --grams 30 --key change';
    expect(await ok(change)).toBe(await ok(change));
    await ok('jobs finish J-0001');
    expect(gramsLeft()).toEqual([960, 950, 975]);
  });

  it('counts good parts, and deducts what a cancelled print used', async () => {
    await ok(
      'jobs add --name Clip --material PLA --grams 60 --parts 50 --parts-per-plate 12 --printer Goliath',
    );
    await ok('jobs start J-0001');
    expect(await ok('jobs finish J-0001 --bad-parts 3 --reason Warped')).toContain('9 of 50 parts');
    expect(await ok('jobs reject J-0001 --parts 2 --reason Cracked')).toContain('7 of 50 parts');
    await ok('jobs start J-0001 --cleared');
    await ok('jobs cancel J-0001 --grams 15');
    expect(gramsLeft()).toEqual([925, 1000, 1000]);
  });

  it('says why each job is waiting', async () => {
    await ok('jobs add --name Vent --material ASA --grams 300 --copies 2');
    await ok('jobs add --name Hook --material PLA --grams 10 --priority high');
    expect(await ok('queue')).toMatch(/\nJ-0002 +Hook +Goliath +Ready\nJ-0001 +Vent .*Waiting: .*600.g/);
    await ok('jobs hold J-0002');
    expect(await ok('queue')).toMatch(/J-0002 .*On hold/);
  });

  it("reads a due date in the shop's time zone", async () => {
    await ok('settings --time-zone America/Chicago');
    expect(await ok('settings')).toContain('Time zone: America/Chicago\n');
    await ok('jobs add --name Hook --material PLA --grams 10 --due 2031-03-18T20:00');
    expect(await json('jobs list')).toMatchObject([{ dueAt: Date.parse('2031-03-19T01:00Z') }]);
    expect(await ok('jobs list')).toContain('2031-03-18T20:00');
  });

  it('imports jobs with mapped columns and a given date order', async () => {
    const path = join(await createTempDir(), 'orders.csv');
    await writeFile(path, 'Part & version,Grams,Material,Ship\nHook,10,PLA,4/3/31\n');
    const options = [path, '--map', 'Part & version=File', '--map', 'Ship=Due'];
    expect(await cli('import', ...options)).toEqual(
      failure(1, /could be 2031-03-04 or 2031-04-03.*--date-order/),
    );
    await ok('import', ...options, '--date-order', 'mdy');
    expect(await json('jobs list')).toMatchObject([{ dueAt: Date.parse('2031-04-04') - 1 }]);
  });

  it('names the flag that takes prices in another currency, also in a dry run', async () => {
    const path = join(await createTempDir(), 'spools.csv');
    await writeFile(path, 'Material,Colour,Total,Remaining,Price\nPLA,Red,1000,900,$20\n');
    expect(await cli('import', path, '--dry-run')).toEqual(failure(1, /not in EUR.*--confirm-prices/));
    await ok('import', path, '--confirm-prices');
  });

  it('checks a job that names its printer and spool like any other', async () => {
    for (const id of ['A', 'B'])
      await ok(`jobs add --id ${id} --printer PR-0001 --spool S-0002 --name Hook --grams 12.5`);
    await ok('jobs start A');
    await ok('jobs finish A');
    expect(await cli('jobs start B')).toEqual(failure(1, /plate/));
    await ok('jobs start B --cleared');
  });
});

describe('sliced files', () => {
  it('queues a file with no further input, and keeps it while the job is open', async () => {
    expect(await ok('jobs add', samplePath('first-aid-sign.gcode'))).toBe(
      'Queued job J-0001: 1 × first-aid-sign, 3.41 g PLA White + 0.6 g PETG Orange per plate.\n',
    );
    expect(await cli('files delete first-aid-sign.gcode')).toEqual(failure(1, /J-0001/));
    await ok('jobs cancel J-0001');
    await ok('files delete first-aid-sign.gcode');
    expect(await ok('files list')).toBe('No files found.\n');
  });

  it('queues a plate or a number of parts', async () => {
    expect((await cli('jobs add', samplePath('parts-box.gcode.3mf'))).stderr).toMatch(/--plate .*: 2\./);
    expect(await json('jobs add --library parts-box.gcode.3mf --plate 2 --copies 3')).toMatchObject({
      job: { plateIndex: 2, copies: 3, material: 'PLA' },
    });
    expect(await json('jobs add --parts 9', samplePath('cable-clips.gcode'))).toMatchObject({
      job: { copies: 3 },
    });
  });

  it('names the option for what the file lacks', async () => {
    expect(await cli('jobs add', samplePath('spacer.gcode'))).toEqual(failure(1, /Use --material\./));
    expect(await ok('jobs add --material PLA --grams 7', samplePath('spacer.gcode'))).toContain('7 g PLA');
  });

  it('orders a model, and says how to slice it', async () => {
    const model = join(await createTempDir(), 'clip.stl');
    await writeFile(model, textStlOf(box(3, 2, 1)));
    expect(await json('orders add --customer Ada --material PETG', `${model}=6`)).toMatchObject({
      order: { lines: [{ quantity: 6, material: 'PETG' }] },
    });
    const sliced = await ok('parts slice clip --scale 500 --down left --supports off --infill 0');
    expect(sliced).toContain('clip 500% (PT-0002)');
    const settings = { scalePercent: 500, down: 'left', supports: false, infillPercent: 0 };
    expect(await json('parts show PT-0002')).toMatchObject({ model: { settings } });
    expect((await cli('parts approve clip')).code).toBe(1);
    await ok('files add', samplePath('corner-bracket.gcode'));
    await ok('files profile corner-bracket.gcode automatic');
    expect(await json('files list')).toContainEqual(expect.objectContaining({ profile: 'automatic' }));
    await ok('files profile corner-bracket.gcode off');
    expect(await json('files list')).toMatchObject([{ profile: null }, { profile: null }]);
    await writeFile(model, textStlOf(box(3, 2, 2)));
    expect(await ok('parts revise PT-0001 --old-parts bad', model)).toMatch(/^clip has a new version/);
  });

  it('does not call a Bambu Studio profile ready before its test part', async () => {
    const path = join(await createTempDir(), 'ring.gcode.3mf');
    await writeFile(path, imitatedProfile(STUDIO).packaged);
    await ok('files add', path);
    expect(await ok('files profile ring.gcode.3mf review')).toContain('once a test part has come out right');
  });

  it('stores nothing after bad input', async () => {
    const folder = await createTempDir();
    const model = join(folder, 'cube.stl');
    await writeFile(model, 'solid cube\nfacet normal 0 0 1\nendfacet\nendsolid cube\n');
    expect(await cli('jobs add', model)).toEqual(failure(1, /cube\.stl: .*no shape/));
    for (const path of [folder, `${model}x`])
      expect(await cli('jobs add', path)).toEqual(failure(2, /Cannot read/));
    expect(await cli('jobs add --printer Nope', samplePath('pen-cup.ufp'))).toEqual(failure(1, /Nope/));
    expect([await json('files list'), await json('jobs list')]).toEqual([[], []]);
  });

  it('uploads and downloads a large file, with progress', async () => {
    const folder = await createTempDir();
    const path = join(folder, 'große Form.gcode');
    const copy = join(folder, 'copy.gcode');
    const contents = Buffer.from(`G28\n${'G1 X10 Y10 E1\n'.repeat(750_000)}`);
    await writeFile(path, contents);
    const added = await cli('files add --json', path);
    expect(added.stderr.match(/\d+%/g)).toEqual(['25%', '50%', '75%', '100%']);
    expect(await ok('files list')).toMatch(/10\.5 MB .*große Form\.gcode/);
    const { id } = JSON.parse(added.stdout) as { id: string };
    expect((await cli('files get', id.slice(0, 12), '--out', copy)).code).toBe(0);
    expect(contents.equals(await readFile(copy))).toBe(true);
  });

  it('leaves no file after a damaged download', async () => {
    // The same response serves as the list and as the wrong contents.
    const page = JSON.stringify({
      items: [{ ...fileRecord('a.gcode', { plates: [] }), part: null }],
      next: null,
    });
    const port = await listen(createServer((_, response) => response.end(page)));
    const folder = await createTempDir();
    const argv = ['files', 'get', 'a.gcode', '--out', join(folder, 'a.gcode')];
    expect(await runCli(`127.0.0.1:${port}`, argv)).toEqual(failure(3, /damaged/));
    expect(await readdir(folder)).toEqual([]);
  });
});

it('lists with one warning while the shop is read-only', async () => {
  await ok('jobs add --name Hook --material PLA --grams 10');
  const lists = ['printers list', 'filaments list', 'spools list', 'jobs list --json', 'files list', 'queue'];
  const before = await Promise.all(lists.map((line) => ok(line)));
  served.solo.setMode('readOnly');
  const stderr = expect.stringMatching(/^printraft: The shop is read-only\..*\n$/) as string;
  for (const [n, line] of lists.entries())
    expect(await cli(line)).toEqual({ code: 0, stdout: before[n], stderr });
  expect((await cli('printers rename Goliath David')).code).toBe(3);
});

describe('parts', () => {
  const add = (name: string) => ok('files add', samplePath(name));

  it('merges, renames and queues a part, and gives it a revision', async () => {
    await add('corner-bracket.gcode');
    await add('corner-bracket-xl.gcode');
    await ok('parts merge corner-bracket PT-0002');
    await ok('parts rename PT-0001 Bracket');
    await ok('parts set-plate bracket corner-bracket-xl.gcode --quantity 6');
    expect(await ok('parts list')).toMatch(/^PART.*\nPT-0001 +Bracket +0 +MK4S, XL5\n$/);
    expect(await ok('jobs add --part bracket --parts 12')).toMatch(/ × Bracket, /);
    expect(await ok('jobs list')).toMatch(/ Bracket\n$/);
    expect(await cli('jobs add --part Hinge')).toEqual(failure(1, /no part Hinge/));

    const revision = join(await createTempDir(), 'v2.gcode');
    await writeFile(revision, `${await readFile(samplePath('corner-bracket.gcode'), 'utf8')}; v2\n`);
    await ok('parts set-plate Bracket --replaces corner-bracket.gcode', revision);
    expect(await ok('parts show Bracket')).toMatch(/replaced +corner-bracket\.gcode\nXL5 +6 .*v2\.gcode/s);
  });

  it('sells a part in several colours, each with its own stock', async () => {
    await add('cable-clips.gcode');
    await ok('products add CLIP --colours Black,Red part:cable-clips=2');
    await ok('parts count cable-clips --stock 5 --colour Black');
    await ok('parts count cable-clips --stock 9 --colour Red');
    await ok('orders add --customer Zed CLIP=2,Red part:cable-clips=1,Black@0.50');
    expect(await ok('products list')).toContain('4 PLA Black, 5 PLA Red');
    expect(await ok('products show CLIP')).toMatch(/ 2 +Black, Red +4 PLA Black/);
  });

  it('counts another colour for an order only when told to', async () => {
    await ok('orders add --customer Zed', `${samplePath('cable-clips.gcode')}=4,Red`);
    await ok('printers add --maker Prusa --model MK4S --name Lefty');
    await ok('jobs start J-0001 --printer Lefty --spool S-0002 --anyway');
    await ok('jobs finish J-0001');
    expect(await ok('orders list')).toContain('0/4');
    await ok('jobs start J-0001 --printer Lefty --spool S-0002 --cleared --anyway --accept-parts');
    await ok('jobs finish J-0001');
    await ok('printers clear Lefty');
    expect(await ok('orders list')).toContain('4/4');
  });
});

describe('orders and products', () => {
  it('takes an order from an unknown SKU to its delivery', async () => {
    const add = 'orders add --customer Zed --external-id 7 --due 2131-03-18 CLIP=2@1.25';
    expect(await cli(add)).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('No product has') as string,
    });
    expect(await ok(add)).toBe('Order O-0001 has this external ID already.\n');
    expect(await ok('today')).toContain('1 order needs an answer');
    await ok('products add CLIPS --price 3 --colour Black', samplePath('cable-clips.gcode'));
    await ok('products alias clips CLIP');
    expect(await ok('products list')).toMatch(/\nCLIPS +3.00 +0 +0 +CLIPS\n$/);
    expect(await ok('products show clip')).toMatch(/^CLIPS \(CLIPS, CLIP\)\n.*PT-0001/s);
    expect(await ok('orders list')).toMatch(/\nO-0001 +Zed +open +0\/2 +2.50 +2131-03-18.* 7\n/);
    expect(await cli('orders deliver O-0001')).toEqual(failure(1, /waiting for parts/));
    await ok('printers add --maker Prusa --model MK4S --name Lefty');
    await ok('spools move S-0002 --printer Lefty');
    await ok('jobs start J-0001 --printer Lefty');
    await ok('jobs finish J-0001');
    await ok('printers clear Lefty');
    expect(await ok('orders show O-0001')).toMatch(/State: ready\n.*Price: 2.50\n.* CLIP +– +1.25 +2\/2/s);
    await ok('orders deliver O-0001');
    expect(await ok('orders list')).toBe('No orders found.\n');
    expect(await ok('export orders --id O-0001')).toContain('7,O-0001,Zed,delivered');
  });

  it('ships an order in part, takes parts back and refunds', async () => {
    await ok('orders add --customer Zed', `${samplePath('cable-clips.gcode')}=10@2.00`);
    await served.solo.execute({ type: 'part.count', id: 'PT-0001', stock: 10 });
    expect(await cli('orders ship O-0001 1=11')).toEqual(failure(1, /cannot ship 11 .* Ready to ship: 10/));
    expect(await cli('orders ship O-0001 1')).toEqual(failure(2, /units in 1/));
    expect(await ok('orders ship O-0001 1=4')).toBe('Order O-0001 is shipped in part.\n');
    await ok('orders postage O-0001 --postage 4.50 --tracking-number RR1');
    await ok('orders refund O-0001 --line 1 --units 1');
    expect(await ok('orders ship O-0001 --handed-over')).toBe('Order O-0001 is delivered.\n');
    await ok('orders return O-0001 --parts 2 --refund 4.00 --restock');
    expect(await cli('orders refund O-0001 --amount 15')).toEqual(failure(1, /14.00 is left/));
    await ok('orders refund O-0001 --amount 1');
    const shown = await ok('orders show O-0001');
    expect(shown).toContain('Price: 13.00\n');
    expect(shown).toMatch(/Shipped \(1\) +4 × cable-clips, postage 4.50, RR1\n/);
    expect(shown).toMatch(/Handed over \(2\) +5 × cable-clips\n/);
    expect(shown).toMatch(/Returned +2 × cable-clips, restocked\n/);
  });

  it('imports the orders that --cancelled names as cancelled, even before the file', async () => {
    const path = join(await createTempDir(), 'orders.csv');
    await writeFile(path, 'Order,SKU,Quantity\n1,CLIP,1\n2,CLIP,1\n3,CLIP,1\n');
    const output = await ok('import --cancelled 1 --cancelled 3', path);
    expect(output).toMatch(
      /2 +added as cancelled +O-0001\n3 +added +O-0002\n4 +added as cancelled +O-0003\n/,
    );
    expect(await json('orders list')).toMatchObject([{ id: 'O-0002' }]);
  });

  it('adds the plate of a file, and cancels', async () => {
    expect(await cli('orders add --customer Zed CLIP=two')).toEqual(failure(2, /quantity of CLIP/));
    expect(await json('orders add --customer Zed', `${samplePath('parts-box.gcode.3mf')}:2=3`)).toMatchObject(
      {
        order: { lines: [{ plateIndex: 2, quantity: 3 }] },
      },
    );
    await ok('orders cancel O-0001');
    expect(await json('orders list --state all')).toMatchObject([{ state: 'cancelled' }]);
  });
});
