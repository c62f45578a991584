/** Tests the headless fallback of `npm start`, with scripts standing in for Electron. */
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createTempDir } from '../support/fixtures.ts';
import type { RunningProcess } from '../support/running-process.ts';
import { until } from '../support/until.ts';
import { startMirror } from '../../desktop/launch/testing/mirror.ts';
import { createProject, nodeScript } from '../../desktop/launch/testing/project.ts';
import type { Project } from '../../desktop/launch/testing/project.ts';
import { fetchAsOwner } from '../support/owner.ts';

const isRunning = (pid: number) => {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
};

/** Asserts that the launcher runs the workstation in-process, and returns the reason it printed. */
async function expectFallback({ http, data }: Project, start: RunningProcess): Promise<string> {
  await start.waitForOutput(/Press Ctrl-C to stop/);
  expect(start.stdout).toContain(
    `Open http://127.0.0.1:${http} in a browser.\nSign in: http://127.0.0.1:${http}/#code=`,
  );
  expect(start.stdout).toContain(`Data is stored in ${data}.\n`);
  const console = await fetch(`http://127.0.0.1:${http}/`, { headers: { accept: 'text/html' } });
  expect(await console.text()).toContain('<title>PrintRaft');
  const printers = await until('an empty list of printers', async () => {
    const response = await fetchAsOwner(`http://127.0.0.1:${http}/api/v1/printers`);
    return response.ok && (response.json() as Promise<unknown>);
  });
  expect(printers).toEqual([]);
  expect(await readFile(join(data, 'printraft.pid'), 'utf8')).toBe(`${start.pid}\n`);
  expect(await start.kill('SIGTERM')).toEqual({ code: 0, signal: null });
  expect(start.stderr).toMatch(/^[^\n]+\. Starting PrintRaft without a window\.\n$/);
  return start.stderr.replace('. Starting PrintRaft without a window.\n', '');
}

const APP = nodeScript('process.send("ready", () => process.exit(0))');

describe('without a display', () => {
  it('runs headless immediately without downloading Electron', async () => {
    const project = await createProject();
    const mirror = await startMirror(APP);
    const startedAt = performance.now();
    const start = project.start({ ...mirror.env, DISPLAY: undefined });
    await start.waitForOutput(/without a window/);
    // Shorter than both the window and download timeouts.
    expect(performance.now() - startedAt).toBeLessThan(20_000);
    expect(await expectFallback(project, start)).toBe(
      'No display found (neither DISPLAY nor WAYLAND_DISPLAY is set)',
    );
    expect(start.stdout).not.toContain('Downloading');
    expect(mirror.downloads()).toBe(0);
  });
});

describe('without Electron', () => {
  it('falls back if the download is refused', async () => {
    const project = await createProject();
    const mirror = await startMirror(APP, (response) => response.destroy());
    expect(await expectFallback(project, project.start(mirror.env))).toBe(
      'Could not download Electron (fetch failed)',
    );
    expect(await readdir(project.cache)).toEqual([]);
  });

  it('does not run a download that is not the pinned release', async () => {
    const project = await createProject();
    const mirror = await startMirror(APP);
    const start = project.start({ ...mirror.env, electron_use_remote_checksums: undefined });
    expect(await expectFallback(project, start)).toMatch(/^Could not download Electron .*checksum/);
    expect(await readdir(project.cache)).toEqual([]);
  });

  it('downloads it once, and opens the app', async () => {
    const project = await createProject();
    const mirror = await startMirror(APP);
    for (const isFirst of [true, false]) {
      const start = project.start(mirror.env);
      expect(await start.ended).toEqual({ code: 0, signal: null });
      expect(start.stdout).toContain('The PrintRaft window is open');
      expect(start.stdout.includes('Downloading Electron')).toBe(isFirst);
    }
    expect(mirror.downloads()).toBe(1);
  });

  it('exits without starting a workstation on Ctrl-C during the download', async () => {
    const project = await createProject();
    const mirror = await startMirror(APP, (response) => response.write('PK'));
    const start = project.start(mirror.env);
    await until('the download', () => mirror.downloads() > 0);
    expect(await start.kill('SIGINT')).toEqual({ code: 0, signal: null });
    expect(await readdir(project.cache)).toEqual([]);
    expect(existsSync(project.data)).toBe(false);
  });

  it('reports an invalid override path and does not download', async () => {
    const project = await createProject();
    const mirror = await startMirror(APP);
    const nowhere = await createTempDir();
    expect(
      await expectFallback(project, project.start({ ...mirror.env, ELECTRON_OVERRIDE_DIST_PATH: nowhere })),
    ).toBe(`ELECTRON_OVERRIDE_DIST_PATH is set to ${nowhere}, which does not contain electron`);
    expect(mirror.downloads()).toBe(0);
  });
});

describe('if the app exits before its window opens', () => {
  it.each([
    [
      'crashes',
      'process.kill(process.pid, "SIGSEGV")',
      /^The app exited .* \(SIGSEGV: most likely the display/,
    ],
    ['ends with the code of a crash', 'process.exit(139)', /^The app exited .* \(exit code 139: most likely/],
    ['ends with 1', 'process.exit(1)', /^The app exited before its window opened \(exit code 1\)$/],
    [
      'finds no display',
      'console.error("[1:1125/205340.4:ERROR:ozone_platform_x11.cc(245)] Missing X server or $DISPLAY"); process.exit(139)',
      /^Cannot connect to the display/,
    ],
  ])('falls back to headless if it %s', async (_, script, pattern) => {
    const project = await createProject();
    await project.installElectron(nodeScript(script));
    expect(await expectFallback(project, project.start())).toMatch(pattern);
  });

  it('names a missing library', async () => {
    const project = await createProject();
    await project.installElectron(
      '#!/bin/sh\necho "$0: error while loading shared libraries: libgtk-3.so.0: cannot open" >&2; exit 127\n',
    );
    const start = project.start();
    await start.waitForOutput(/Press Ctrl-C to stop/);
    await start.waitForOutput(/\nElectron needs libgtk-3\.so\.0, which is not /);
  });

  it('names the path if it is not executable', async () => {
    const project = await createProject();
    const file = await project.installElectron('text', 0o644);
    expect(await expectFallback(project, project.start())).toBe(`Cannot run ${file} (EACCES)`);
  });

  it('exits too if the code is 0, as for a second instance', async () => {
    const project = await createProject();
    await project.installElectron(nodeScript('console.error("PrintRaft is open already."); process.exit(0)'));
    const start = project.start();
    expect(await start.ended).toEqual({ code: 0, signal: null });
    expect(start.stderr).toBe('PrintRaft is open already.\n');
    expect(existsSync(project.data)).toBe(false);
  });
});

describe('while the app runs', () => {
  it('passes the flags and unsets ELECTRON_RUN_AS_NODE', async () => {
    const project = await createProject();
    await project.installElectron(
      nodeScript(
        'console.log(JSON.stringify([process.argv.slice(2), process.env.ELECTRON_RUN_AS_NODE ?? null]))',
      ),
    );
    // Node would consume the flags itself, so a shell script prints them.
    await project.installElectron('#!/bin/sh\nprintf "%s\\n" "[$ELECTRON_RUN_AS_NODE]" "$@"\n');
    const start = project.start({ ELECTRON_RUN_AS_NODE: '1' });
    await start.ended;
    const isRoot = process.getuid?.() === 0;
    expect(start.stdout.split('\n').slice(0, isRoot ? 6 : 5)).toEqual([
      '[]',
      '-r',
      join(project.root, 'dist/node/scheme.cjs'),
      ...(isRoot ? ['--no-sandbox'] : []),
      `${project.root}/`,
      '--data',
    ]);
  });

  it('does not fall back if the app never becomes ready, and stops it on exit', async () => {
    const project = await createProject();
    await project.installElectron(nodeScript('console.log("pid", process.pid); setInterval(() => {}, 1e6)'));
    const start = project.start();
    const [, pid] = await start.waitForOutput(/^pid (\d+)$/m);
    expect(await start.kill('SIGTERM')).toEqual({ code: 0, signal: null });
    expect(isRunning(Number(pid))).toBe(false);
    expect(existsSync(project.data)).toBe(false);
  });

  it('reports and propagates a non-zero exit code', async () => {
    const project = await createProject();
    await project.installElectron(nodeScript('process.send("ready", () => process.exit(3))'));
    const start = project.start();
    expect(await start.ended).toEqual({ code: 3, signal: null });
    expect(start.stderr).toBe('The app exited (exit code 3).\n');
  });
});
