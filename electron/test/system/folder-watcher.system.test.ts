import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { appendFile, mkdir, readdir, readFile, rename, rm, stat, symlink, utimes } from 'node:fs/promises';
import { unzipSync, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { folderItems } from '#shared/attention/folder.ts';
import { RECENT_JOBS } from '#shared/domain/state/archive-append.ts';
import { job } from '#shared/domain/testing/shop-fixture.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { Unavailable, UnknownOutcome } from '../../api/workstation-interface.ts';
import { createSolo } from '../support/solo.ts';
import { gcode, sha256 } from '../../files/library/testing/gcode.ts';
import { binaryStlOf, box } from '../../files/models/testing/models.ts';
import { fixturePath, samplePath, zip } from '../../files/slicer/testing/files.ts';
import { listFolder, readEntry } from '../../files/folder/directory.ts';
import { createWatchedShop } from '../../files/folder/testing/watched-shop.ts';

const SIGN = readFileSync(samplePath('first-aid-sign.gcode'));
const SIGN_AGAIN = Buffer.concat([Buffer.from('; second try\n'), SIGN]);
const OTHER = Buffer.concat([Buffer.from('M140 S65\n'), SIGN]);
const TWO_PLATES = readFileSync(samplePath('parts-box.gcode.3mf'));
const PROJECT = zip({ 'notes.txt': 'A ZIP file, but no 3MF.' });
const NO_MATERIAL = Buffer.from(
  SIGN.toString().replace(/^; (?:default_)?filament_(?:type|settings_id|profile) =.*\n/gm, ''),
);
const isWindows = process.platform === 'win32';

async function watching() {
  const test = await createWatchedShop();
  await test.watch();
  return test;
}

describe('importing', () => {
  it('queues each plate, and leaves the folder as it is', async () => {
    const { save, pass, jobs, folder, path, today } = await watching();
    await save('box.gcode.3mf', TWO_PLATES);
    await save('CUP.UFP', readFileSync(samplePath('pen-cup.ufp')));
    const { mtimeMs } = await stat(path('box.gcode.3mf'));
    await pass();
    expect(jobs().sort()).toEqual(['CUP.UFP', 'box.gcode.3mf #1', 'box.gcode.3mf #2']);
    expect([(await readdir(folder)).length, await readFile(path('box.gcode.3mf'))]).toEqual([2, TWO_PLATES]);
    expect([(await stat(path('box.gcode.3mf'))).mtimeMs, today()]).toEqual([mtimeMs, []]);
  });

  it('queues a file within two ticks of a workstation that wakes only every two seconds', async () => {
    const { save, pass, jobs } = await watching();
    await pass();
    await save('sign.gcode', SIGN);
    // Listing the folder takes some of that time.
    await pass(2, 1_950);
    expect(jobs()).toEqual(['sign.gcode']);
  });

  it("takes the files of the printer makers' slicers without waiting", async () => {
    const { save, pass, jobs } = await watching();
    const names = ['battery-box.gcode', 'card-holder.gcode', 'screw-tray.gcode'];
    for (const name of names) await save(name, readFileSync(samplePath(name)));
    await pass();
    expect(jobs().sort()).toEqual(names);
  });

  it('takes what Bambu Studio and PrusaSlicer export', async () => {
    const { save, pass, jobs, today } = await watching();
    const files = {
      'a.gcode.3mf': 'bambustudio-two-plates.gcode.3mf',
      'b.gcode.3mf': 'bambustudio-two-nozzles.gcode.3mf',
      'c.bgcode': 'prusaslicer-xl.bgcode',
    };
    for (const [name, source] of Object.entries(files)) await save(name, readFileSync(fixturePath(source)));
    await pass();
    expect(jobs()).toEqual(['a.gcode.3mf #1', 'a.gcode.3mf #3', 'b.gcode.3mf', 'c.bgcode']);
    expect(today()).toEqual([]);
  });

  it('makes a part of a model once it is whole, and queues nothing', async () => {
    const { shop, save, pass, start, jobs, today, world } = await watching();
    const stl = binaryStlOf(box(30, 20, 10));
    // A copy may set the size first.
    await save('clip.stl', Buffer.from(stl).fill(0, 84 + 50 * 6));
    await pass();
    expect(shop.files.size).toBe(0);
    await save('clip.stl', stl);
    await pass();
    const { entries } = world;
    start();
    await pass();
    expect([...shop.parts.values()]).toMatchObject([{ name: 'clip', model: { fileId: sha256(stl) } }]);
    expect([jobs(), today(), world.entries]).toEqual([[], [], entries]);
  });

  it("follows the shop's approval rule and the file's name", async () => {
    const { shop, save, pass } = await watching();
    await save('sign.gcode', SIGN);
    await pass();
    shop.do({ type: 'settings.edit', approvalRequired: true });
    await save('sign_any-colour.gcode', OTHER);
    await pass();
    expect(shop.liveJobs()).toMatchObject([{ approval: null }, { approval: 'pending', anyColour: true }]);
  });

  it('replaces the job of a file that is overwritten, across restarts and with two workstations', async () => {
    const { shop, save, pass, start, watch, world } = await watching();
    await watch('b');
    for (const contents of [SIGN, OTHER, SIGN]) {
      await save('sign.gcode', contents).then(() => pass());
      expect(shop.liveJobs()).toMatchObject([{ status: 'Queued', fileId: sha256(contents) }]);
      const { entries } = world;
      for (const self of ['a', 'b']) start(self);
      await pass();
      expect(world.entries).toBe(entries);
    }
  });

  it('does not queue a plate again whose export differs only in its comments', async () => {
    const { shop, save, pass, jobs } = await watching();
    await save('sign.gcode', SIGN).then(() => pass());
    shop.do({ type: 'job.cancel', id: 'J-0001' });
    await save('sign.gcode', SIGN_AGAIN).then(() => pass());
    expect([jobs(), shop.files.size]).toEqual([['sign.gcode'], 2]);
  });

  it('queues only the changed plate of a project that is exported again', async () => {
    const { shop, save, pass } = await watching();
    const entries = unzipSync(TWO_PLATES);
    const second = 'Metadata/plate_2.gcode';
    const changed = { ...entries, [second]: Buffer.concat([Buffer.from('M140 S65\n'), entries[second]!]) };
    const exports = [entries, entries, changed].map((contents, n) =>
      zipSync(contents, { mtime: `2027-01-0${n + 1}` }),
    );
    for (const contents of exports) await save('box.gcode.3mf', contents).then(() => pass());
    const [first, , third] = exports.map((contents) => sha256(Buffer.from(contents)));
    expect([shop.files.size, ...shop.liveJobs().map(({ fileId }) => fileId)]).toEqual([3, first, third]);
  });

  it('queues a file once if its writer stalls in the comments at its end', async () => {
    const { save, pass, jobs, today, start } = await watching();
    await save('sign.gcode', SIGN.subarray(0, SIGN.lastIndexOf('; z_offset')));
    await pass(3, MINUTE_MS);
    expect(jobs()).toEqual(['sign.gcode']);
    start();
    await save('sign.gcode', SIGN);
    await pass(3, MINUTE_MS);
    expect([jobs(), today()]).toEqual([['sign.gcode'], []]);
  });

  it('cancels the jobs when the import is undone, for good', async () => {
    const { shop, save, pass, start } = await watching();
    await save('box.gcode.3mf', TWO_PLATES);
    await pass();
    shop.do({ type: 'activity.undo', id: String(shop.archive.activity.length) });
    start();
    await pass();
    expect(shop.liveJobs().map(({ status }) => status)).toEqual(['Cancelled', 'Cancelled']);
  });

  it.skipIf(isWindows)('ignores temporary and hidden files, links, pipes and folders', async () => {
    const { save, pass, path, world, today } = await watching();
    for (const name of ['a.gcode.tmp', 'a.gcode.part', '.a.gcode', '._a.gcode', '~$a.gcode'])
      await save(name, SIGN);
    await mkdir(path('folder.gcode'));
    await save('folder.gcode/a.gcode', SIGN);
    await symlink(path('a.gcode.tmp'), path('link.gcode'));
    execFileSync('mkfifo', [path('pipe.gcode')]);
    await pass(3, MINUTE_MS);
    expect([world.uploads, today()]).toEqual([0, []]);
    // They may also take a file's place after it has been listed.
    for (const name of ['link.gcode', 'pipe.gcode']) {
      const entry = { name, path: path(name), sizeBytes: 1, modifiedAt: 0, stamp: '' };
      await expect(readEntry(entry, new AbortController().signal).next()).rejects.toThrow();
    }
  });

  it('imports nothing into a superseded shop, or after it was told to stop', async () => {
    const { shop, save, pass, start, jobs } = await watching();
    await save('sign.gcode', SIGN);
    start('a', { isSuperseded: () => true });
    await pass();
    start();
    shop.do({ type: 'folder.stop', workstation: 'a' });
    await pass();
    expect(jobs()).toEqual([]);
  });
});

describe('a file that is being written', () => {
  it.each([
    ['sign.gcode', SIGN, 1],
    ['box.gcode.3mf', TWO_PLATES, 2],
  ])('waits for %s, however long its writer stalls', async (name, bytes, plates) => {
    const { shop, save, pass, path, jobs, today, world } = await watching();
    await save(name, bytes.subarray(0, bytes.length >> 1));
    await pass();
    expect(today()).toEqual([]);
    await pass(10, 60 * MINUTE_MS);
    expect([shop.files.size, world.uploads]).toEqual([0, 1]);
    expect(today()).toEqual([`${name}: Incomplete or damaged. Export it again.`]);
    await appendFile(path(name), bytes.subarray(bytes.length >> 1));
    await pass();
    expect([jobs().length, today()]).toEqual([plates, []]);
  });

  it('takes a file that shows no end once it is quiet, and gives its job the rest of it', async () => {
    const { save, pass, path, jobs, shop } = await watching();
    await save(
      'part_PLA.gcode',
      Buffer.from('; filament_type = PLA\nM83\nG1 X1 Z0.2 E100\nG1 X2 Z0.4 E100\n'),
    );
    await pass();
    expect(jobs()).toEqual([]);
    await pass(2, MINUTE_MS);
    expect([jobs().length, [...shop.files.values()][0]?.plates[0]?.mayBeCut]).toEqual([1, true]);
    await appendFile(path('part_PLA.gcode'), 'G1 X3 Z0.6 E100\nM84\n');
    await pass(3, MINUTE_MS);
    expect(shop.liveJobs()).toMatchObject([{ fileId: [...shop.files.keys()][1] }]);
  });

  it('waits for a preallocated file whose size and times never change', async () => {
    const { save, pass, jobs, start } = await watching();
    start('a', { list: async (path) => (await listFolder(path)).map((entry) => ({ ...entry, stamp: '' })) });
    await save('sign.gcode', Buffer.from(SIGN).fill(0, 20_000, 24_096));
    await pass(3, MINUTE_MS);
    expect(jobs()).toEqual([]);
    await save('sign.gcode', SIGN);
    await pass(1, 10 * MINUTE_MS);
    expect(jobs()).toEqual(['sign.gcode']);
  });

  it('waits longer if nothing marks the end of the file', async () => {
    const { save, pass, path, jobs, shop } = await watching();
    const cut = SIGN.indexOf('; prusaslicer_config = begin');
    await save('sign_PLA.gcode', SIGN.subarray(0, cut));
    await pass(5);
    await appendFile(path('sign_PLA.gcode'), SIGN.subarray(cut));
    await save('script.gcode', gcode('script'));
    await pass();
    expect([jobs(), shop.files.size]).toEqual([['sign_PLA.gcode'], 1]);
    await pass(1, MINUTE_MS);
    expect(shop.files.size).toBe(2);
  });
});

describe('never twice', () => {
  it('survives a touch, a rename, a copy, a restart, the archive and deletion from the library', async () => {
    const { shop, save, pass, path, start, world } = await watching();
    await save('sign.gcode', SIGN);
    await pass();
    shop.do({ type: 'job.cancel', id: 'J-0001' }, { type: 'file.delete', id: sha256(SIGN) });
    for (let n = 0; n <= RECENT_JOBS; n++) shop.do(job(`x${n}`), { type: 'job.cancel', id: `x${n}` });
    expect(shop.archive.jobs.has('J-0001')).toBe(true);
    const { entries } = world;
    await utimes(path('sign.gcode'), 1, 1).then(() => pass());
    await rename(path('sign.gcode'), path('new.gcode')).then(() => pass());
    await save('copy.gcode', SIGN).then(() => pass());
    start();
    await pass();
    expect([world.entries, shop.files.size]).toEqual([entries, 0]);
  });

  it.each([
    ['before', 'file.add', new Unavailable()],
    ['after', 'file.add', new UnknownOutcome()],
    ['before', 'folder.import', new UnknownOutcome()],
    ['after', 'folder.import', new UnknownOutcome()],
  ] as const)('queues once after a failure %s %s', async (when, type, error) => {
    for (const restarts of [false, true]) {
      const { save, pass, start, jobs, world } = await watching();
      world[when] = (command) => (command.type === type ? error : null);
      await save('sign.gcode', SIGN);
      await pass();
      world[when] = () => null;
      if (restarts) start();
      await pass(3);
      expect(jobs()).toEqual(['sign.gcode']);
    }
  });

  it('waits for a majority', async () => {
    const { save, pass, jobs, world, today } = await watching();
    world.hasMajority = false;
    await save('sign.gcode', SIGN);
    await pass(3, MINUTE_MS);
    world.hasMajority = true;
    expect(jobs()).toEqual([]);
    await pass(1);
    expect([jobs(), today()]).toEqual([['sign.gcode'], []]);
  });

  it('lets two workstations watch one share, or take over from each other', async () => {
    const { shop, save, pass, watch, jobs, today, world } = await watching();
    await watch('b');
    await save('sign.gcode', SIGN);
    await save('project.3mf', PROJECT);
    await pass(3, MINUTE_MS);
    expect([jobs().length, today().length, world.uploads]).toEqual([1, 1, 4]);
    shop.do({ type: 'folder.stop', workstation: 'a' }, { type: 'folder.stop', workstation: 'b' });
    await save('other.gcode', OTHER);
    await watch('c', true);
    await pass();
    expect(jobs()).toEqual(['sign.gcode', 'other.gcode']);
  });
});

describe('choosing a folder', () => {
  it('leaves the files that are there alone until the admin asks for them', async () => {
    const { shop, save, pass, watch, jobs, path, start, today } = await createWatchedShop();
    await save('old.gcode', SIGN);
    await save('project.3mf', PROJECT);
    await save('new.gcode', OTHER.subarray(0, 9_000));
    await watch();
    await save('new.gcode', OTHER);
    await watch();
    await rename(path('old.gcode'), path('renamed.gcode'));
    start();
    await pass();
    expect([jobs(), today(), shop.watchedFolders.get('a')?.skipped]).toEqual([['new.gcode'], [], 2]);
    shop.do({ type: 'folder.include', workstation: 'a' });
    await pass(1);
    expect([jobs(), shop.watchedFolders.get('a')?.skipped]).toEqual([['new.gcode', 'renamed.gcode'], 0]);
  });

  it("does not let a second workstation's choice skip a file for the first", async () => {
    const { save, pass, watch, jobs } = await watching();
    await save('sign.gcode', SIGN);
    await watch('b');
    await pass();
    expect(jobs()).toEqual(['sign.gcode']);
  });

  it('refuses what is not a folder', async () => {
    const { shop, start, save, path } = await createWatchedShop();
    await save('file', '');
    const paths = { plates: 'relative', [path('none')]: 'missing', [path('file')]: 'missing' };
    for (const [refused, problem] of Object.entries(paths))
      expect(await start().choose({ path: refused })).toMatchObject({ refusal: { params: { problem } } });
    expect(shop.watchedFolders.size).toBe(0);
  });
});

describe('what needs a person', () => {
  it('shows a file of another kind once, until it is removed or ignored', async () => {
    const { shop, save, pass, path, start, today, world } = await watching();
    await save('project.3mf', PROJECT);
    await pass(3, MINUTE_MS);
    const { entries } = world;
    await pass(5, 10 * MINUTE_MS);
    expect(world.uploads).toBe(1);
    start();
    await pass();
    expect([today(), world.entries]).toEqual([['project.3mf: Neither a sliced file nor a model.'], entries]);
    await rm(path('project.3mf')).then(() => pass(1));
    expect(today()).toEqual([]);
    await save('project.3mf', PROJECT).then(() => pass(3, MINUTE_MS));
    shop.do({ type: 'folder.dismiss', file: sha256(PROJECT) });
    start();
    await pass();
    expect(today()).toEqual([]);
  });

  it('shows a file that cannot be read or stored, and takes it once it can be', async () => {
    const { save, pass, start, today, jobs, path } = await watching();
    await save('sign.gcode', SIGN);
    start('a', {
      library: { add: () => Promise.reject(new LibraryError('diskFull')), scan: () => Promise.resolve() },
    });
    await pass();
    expect(today()).toEqual(['sign.gcode: The computer’s disk is full.']);
    // Permissions would not stop a test that runs as root.
    start('a', {
      list: async (folder) => (await listFolder(folder)).map((entry) => ({ ...entry, path: path('locked') })),
    });
    await pass(3, MINUTE_MS);
    expect(today()).toEqual(['sign.gcode: Cannot be read. Check its permissions.']);
    await save('locked', SIGN);
    await pass(1, 10 * MINUTE_MS);
    expect([today(), jobs()]).toEqual([[], ['sign.gcode']]);
  });

  it.skipIf(isWindows)('shows a name that the library refuses', async () => {
    const { save, pass, today } = await watching();
    await save('a\nb.gcode', SIGN);
    await pass();
    expect(today()).toEqual(['a\ufffdb.gcode: The name has unsupported characters. Rename it.']);
  });

  it.each(['a job', 'a new name'])('asks for a missing material until %s supplies it', async (answer) => {
    const { shop, save, pass, path, start, today, jobs } = await watching();
    await save('sign.gcode', NO_MATERIAL);
    await pass();
    expect([jobs(), today()]).toEqual([[], ['sign.gcode: The file states no material.']]);
    if (answer === 'a job') shop.do({ type: 'job.create', fileId: sha256(NO_MATERIAL), material: 'PETG' });
    await rename(path('sign.gcode'), path('sign_PETG.gcode')).then(() => pass());
    start();
    await pass();
    expect([shop.liveJobs().map(({ material }) => material), today()]).toEqual([['PETG'], []]);
  });

  it('shows a share that stays away, and carries on when it returns', async () => {
    const { save, pass, folder, today, jobs, world } = await watching();
    await save('sign.gcode', SIGN).then(() => pass());
    await rename(folder, `${folder}.away`).then(() => pass());
    expect(today()).toEqual([]);
    const { entries } = world;
    await pass(5, MINUTE_MS);
    expect([today(), world.entries]).toEqual([[expect.stringContaining('cannot be found')], entries + 1]);
    await rename(`${folder}.away`, folder);
    await save('other.gcode', OTHER).then(() => pass());
    expect([today(), jobs()]).toEqual([[], ['sign.gcode', 'other.gcode']]);
  });

  it('shows a folder whose workstation has left the shop', async () => {
    const { shop } = await watching();
    const health = createSolo().health();
    expect(folderItems(shop, health)).toMatchObject([{ kind: 'folder', reason: 'abandoned' }]);
    expect(folderItems(shop, { ...health, mode: 'starting' })).toEqual([]);
  });

  it('shows a share that hangs, and makes no more calls to it', async () => {
    const { pass, start, today } = await watching();
    let calls = 0;
    void start('a', { list: () => new Promise(() => (calls += 1)) }).tick();
    await pass(3, MINUTE_MS);
    expect([today(), calls]).toEqual([[expect.stringContaining('cannot be found')], 1]);
  });
});
