/** Sends a job from Debian's PrusaSlicer 2.5, which can upload only from its window. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { jobViews } from '#shared/domain/testing/records.ts';
import { expect, it, onTestFinished, vi } from 'vitest';
import { integrationAddress } from '#shared/contract/lan.ts';
import { addToken } from '../../http/auth/testing/sessions.ts';
import { serveIntegrations } from '../../http/integrations/testing/serve.ts';
import { createTempDir } from '../support/fixtures.ts';

const run = promisify(execFile);
const REQUIRED = ['bin/prusa-slicer', 'bin/Xvfb', 'bin/xdotool', 'share/i18n/locales/en_US'];
const WAIT = { timeout: 90_000, interval: 1_000 };

function start(program: string, args: readonly string[], env = process.env) {
  const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'ignore'] });
  const exited = once(child, 'exit');
  onTestFinished(async () => {
    child.kill();
    await exited;
  });
  return child;
}

/** A model, and the settings of a user who has added the shop as a physical printer. */
const slicerFiles = (address: string, key: string) => ({
  'pyramid.obj': ['v 0 0 0', 'v 20 0 0', 'v 0 20 0', 'v 0 0 10', 'f 1 3 2', 'f 1 2 4', 'f 2 3 4', 'f 3 1 4'],
  'PrusaSlicer.ini': [
    'version = 2.5.0',
    'version_system_info_sent = 2.5.0',
    'notify_release = none',
    'preset_update = 0',
    'show_hints = 0',
    'show_splash_screen = 0',
    'tls_cert_store_accepted = yes',
    'tls_accepted_cert_store_location = /etc/ssl/certs/ca-certificates.crt',
    '[presets]',
    'printer = Printer',
    'physical_printer = Shop * Printer',
  ],
  'printer/Printer.ini': ['printer_technology = FFF', 'nozzle_diameter = 0.4'],
  'physical_printer/Shop.ini': [
    'printer_technology = FFF',
    'host_type = octoprint',
    `print_host = ${address}`,
    `printhost_apikey = ${key}`,
    'preset_name = Printer',
    'preset_names = Printer',
  ],
});

it.skipIf(!REQUIRED.every((path) => existsSync(`/usr/${path}`)))(
  'queues a job with "Upload and Print"',
  { timeout: 300_000 },
  async () => {
    const { solo, auth, lanUrl } = await serveIntegrations();
    const { token } = await addToken(auth, 'slicer');
    const dir = await createTempDir();
    for (const [name, lines] of Object.entries(
      slicerFiles(integrationAddress(lanUrl, 'slicer', token), token),
    )) {
      await mkdir(dirname(join(dir, name)), { recursive: true });
      await writeFile(join(dir, name), `${lines.join('\n')}\n`);
    }
    // PrusaSlicer does not start without this locale.
    await run('localedef', ['-i', 'en_US', '-f', 'UTF-8', join(dir, 'en_US.UTF-8')]);
    const display = String(
      await once(
        start('Xvfb', ['-noreset', '-displayfd', '1', '-screen', '0', '1280x900x24']).stdout,
        'data',
      ),
    );
    const env = {
      PATH: process.env.PATH,
      HOME: dir,
      DISPLAY: `:${display.trim()}`,
      LOCPATH: dir,
      LANG: 'en_US.UTF-8',
    };
    start('prusa-slicer', ['--datadir', dir, join(dir, 'pyramid.obj')], env).stdout.resume();
    const focus = (title: string) =>
      run('xdotool', ['search', '--onlyvisible', '--name', title, 'windowfocus', '--sync'], { env });
    const press = (...keys: string[]) => run('xdotool', ['key', ...keys], { env });

    // The shortcut does nothing until the model has loaded.
    await vi.waitFor(async () => {
      await focus('based on Slic3r');
      await press('ctrl+shift+g');
      await vi.waitFor(() => focus('Send G-Code'), { ...WAIT, timeout: 10_000 });
    }, WAIT);
    await press('Tab', 'Tab', 'space');
    await expect
      .poll(() => jobViews(solo.shop), WAIT)
      .toMatchObject([{ file: 'pyramid.gcode', material: 'PLA', nozzleUm: 400, status: 'Queued' }]);
  },
);
