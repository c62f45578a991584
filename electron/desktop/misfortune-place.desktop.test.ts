/** Startup and storage errors are never silent: the window shows the cause and the recovery options. */
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { goTo, printerOf, says } from '../../renderer/testing/pages.ts';
import { addPrinter, untilAdded } from '../testing/add-printer.ts';
import { fill, makeRoom, mayMount, mount } from '../testing/disks.ts';
import { contentsOf, emptyPlace, started } from '../testing/place.ts';
import { isShown } from './testing/main-process.ts';
import { choose, showsConsole, showsTrouble, startApp, startSolo } from './testing/solo-app.ts';

describe("default ports taken by another user", () => {
  it("runs normally and warns that the REST API is unavailable", async () => {
    // Default ports are safe here, because the test has its own network.
    const first = await startApp(['--data', await emptyPlace(), '--found', 'A']);
    const data = await emptyPlace();
    const second = await startApp(['--data', data, '--found', 'B']);
    expect(first.isRunning).toBe(true);
    const page = await showsConsole(second);
    await goTo(page, 'Shop');
    await says(page.getByRole('main'), /The REST API and browser access are unavailable\..*5100/);
    const { founding } = JSON.parse(await readFile(join(data, 'shop.json'), 'utf8')) as {
      founding: { members: { link: { port: number } }[] };
    };
    expect(founding.members[0]!.link.port).toBe(7101);
  });
});

describe('a data directory in a pre-release format', () => {
  it("shows an error and leaves the directory untouched", async () => {
    const data = await emptyPlace();
    await writeFile(join(data, 'shop.json'), '{"format":2}');
    const { app } = await startSolo(data);
    expect((await showsTrouble(app)).reason).toContain('an earlier version of PrintRaft');
    expect(await readdir(data)).toEqual(['shop.json']);
    expect(await readFile(join(data, 'shop.json'), 'utf8')).toBe('{"format":2}');
  });
});

describe("data directory locked by another process", () => {
  it("names the process, and Try again succeeds once it has exited", async () => {
    const data = await emptyPlace();
    const holder = started('headless', ['--data', data, '--found', 'A', '--http', '127.0.0.1:0']);
    await holder.said(/A · /);
    const { app, url } = await startSolo(data);
    const reason = `The data folder ${data} is in use by process ${holder.pid}.`;
    const trouble = await showsTrouble(app);
    expect(trouble.reason).toBe(reason);
    expect(await isShown(app)).toBe(true);

    const again = trouble.page.waitForEvent('load');
    await choose(trouble.page, 'Try again');
    await again;
    expect((await showsTrouble(trouble.page)).reason).toBe(reason);
    expect(holder.isRunning).toBe(true);

    await holder.kill('SIGTERM');
    await choose(trouble.page, 'Try again');
    await showsConsole(trouble.page);
    await untilAdded(url, 'P-1');
  });

  it("quits without disturbing the other process", async () => {
    const data = await emptyPlace();
    const holder = started('headless', ['--data', data, '--found', 'A', '--http', '127.0.0.1:0']);
    await holder.said(/A · /);
    const { app } = await startSolo(data);
    const { page } = await showsTrouble(app);
    await choose(page, 'Quit');
    expect(await app.ended).toEqual({ code: 0, signal: null });
    expect(holder.isRunning).toBe(true);
    expect(await readFile(join(data, 'printraft.pid'), 'utf8')).toBe(`${holder.pid}\n`);
  });
});

describe("corrupt shop.json", () => {
  it("shows the error and preserves the file for repair", async () => {
    const data = await emptyPlace();
    const path = join(data, 'shop.json');
    const before = await startSolo(data);
    await untilAdded(before.url, 'P-1');
    await before.app.kill('SIGTERM');
    const whole = await readFile(path, 'utf8');
    const torn = whole.slice(0, whole.length / 2);
    await writeFile(path, torn);

    const { app } = await startSolo(data);
    const { page, reason } = await showsTrouble(app);
    expect(reason).toBe(`${path} is damaged: it is not JSON.`);
    expect(await readFile(path, 'utf8')).toBe(torn);

    await writeFile(path, whole);
    await choose(page, 'Try again');
    await printerOf(await showsConsole(page), 'P-1').waitFor();
  });
});

describe("missing records", () => {
  it("shows the error, and Start over archives the remaining data", async () => {
    const data = await emptyPlace();
    const before = await startSolo(data);
    await untilAdded(before.url, 'P-1');
    await before.app.kill('SIGTERM');
    const belonging = await readFile(join(data, 'shop.json'), 'utf8');
    await rm(join(data, 'records'), { recursive: true });

    const { page, reason } = await showsTrouble((await startSolo(data)).app);
    expect(reason).toContain('is missing');
    await choose(page, 'Start over');
    await page.getByRole('heading', { level: 1, name: 'Join your shop' }).waitFor();
    const [former = ''] = (await readdir(data)).filter((name) => name.startsWith('former-'));
    expect(await readFile(join(data, former, 'shop.json'), 'utf8')).toBe(belonging);
  });
});

describe("data from a newer version", () => {
  it("asks for an update and leaves the data untouched", async () => {
    const data = await emptyPlace();
    const path = join(data, 'shop.json');
    const before = await startSolo(data);
    await untilAdded(before.url, 'P-1');
    await before.app.kill('SIGTERM');
    const ours = await readFile(path, 'utf8');
    const newer = ours.replace(/"format":\s*\d+/, '"format":99');
    expect(newer).not.toBe(ours);
    await writeFile(path, newer);

    const { app } = await startSolo(data);
    const { page, reason } = await showsTrouble(app);
    expect(reason).toBe(
      `${path} was written by a newer version of PrintRaft: please update this workstation.`,
    );
    await says(
      page.getByRole('main'),
      /install the same version as the other workstations/,
      /Your saved data is safe/,
    );
    expect(await readFile(path, 'utf8')).toBe(newer);

    // Simulate an update by making the format readable again.
    await writeFile(path, ours);
    await choose(page, 'Try again');
    await printerOf(await showsConsole(page), 'P-1').waitFor();
  });
});

// These tests mount their own file systems.
describe.runIf(mayMount)("disk errors", () => {
  it("reports a read-only disk and writes nothing", async () => {
    const data = await emptyPlace();
    mount(data, 'ro,size=1m');
    const { app } = await startSolo(data);
    const { page, reason } = await showsTrouble(app);
    expect(reason).toBe(`The data folder ${data} is not writable.`);
    expect(await contentsOf(data)).toEqual(new Map());
    await choose(page, 'Quit');
    expect(await app.ended).toEqual({ code: 0, signal: null });
  });

  it("reports a full disk at startup and recovers once space is freed", async () => {
    const data = await emptyPlace();
    mount(data, 'size=24m');
    await fill(data);
    const { app } = await startSolo(data);
    const { page, reason } = await showsTrouble(app);
    expect(reason).toBe(`The disk that holds the data folder ${data} is full.`);
    await makeRoom(data);
    await choose(page, 'Try again');
    await showsConsole(page);
  });

  it("reports a disk that fills up while running and keeps acknowledged writes", async () => {
    const data = await emptyPlace();
    mount(data, 'size=24m');
    const { app, url } = await startSolo(data);
    const page = await showsConsole(app);
    await untilAdded(url, 'P-0');
    await fill(data);
    const acknowledged = ['P-0'];
    for (let n = 1; n < 1_000; n += 1) {
      const status = await addPrinter(url, `P-${n}`).catch(() => null);
      if (status !== 201) break;
      acknowledged.push(`P-${n}`);
    }
    const { reason } = await showsTrouble(page);
    expect(reason).toBe(`The disk that holds the data folder ${join(data, 'records')} is full.`);
    await says(page.getByRole('main'), /Free up space on that disk and try again/, /Your saved data is safe/);
    await makeRoom(data);
    await choose(page, 'Try again');
    await showsConsole(page);
    for (const id of acknowledged.slice(-3)) await printerOf(page, id).waitFor();
  });
});
