import { beforeEach, describe, expect, it } from 'vitest';
import { type AppReport, createReport, describeEarlyExit, type EarlyExit, isNoise } from './report.ts';

const NOISE = '[590:1125/205959.641934:ERROR:bus.cc(407)] Failed to connect to the bus';

let printed: string[];
let warned: string[];
let report: AppReport;
const create = (verbose: boolean) =>
  createReport({
    print: (line) => printed.push(line),
    warn: (line) => warned.push(line),
    directory: '/data',
    verbose,
  });

beforeEach(() => {
  printed = [];
  warned = [];
  report = create(false);
});

describe('startup output', () => {
  it('prints the URL, data directory and how to stop once the app is ready', () => {
    report.onMessage({ rest: '127.0.0.1:5100' });
    expect([report.isOpen(), printed]).toEqual([false, []]);
    report.onMessage('ready');
    report.onMessage('ready');
    expect(report.isOpen()).toBe(true);
    expect(printed).toEqual([
      'The PrintRaft window is open.',
      'The web UI and REST API are at http://127.0.0.1:5100.',
      'Data is stored in /data.',
      'PrintRaft keeps running when you close the window. To stop it, choose Quit from its menu or press Ctrl-C here.',
    ]);
  });

  it('reports that REST is off', () => {
    report.onMessage({ rest: null });
    report.onMessage('ready');
    expect(printed[1]).toMatch(/^The web UI and REST API are off/);
  });

  it('refers to the window if startup failed, and prints the URL after recovery', () => {
    report.onMessage('ready');
    expect(printed).not.toContainEqual(expect.stringContaining('REST'));
    expect(printed[0]).toBe(
      'The PrintRaft window is open, but the workstation could not start. See the window for details.',
    );
    report.onMessage({ rest: '127.0.0.1:1' });
    expect(printed.at(-1)).toBe('The web UI and REST API are at http://127.0.0.1:1.');
  });
});

describe('app stderr', () => {
  it('is forwarded without noise', () => {
    report.onLine(NOISE);
    report.onLine('printraft: a sentence.');
    expect(warned).toEqual(['printraft: a sentence.']);
  });

  it('is forwarded in full in verbose mode', () => {
    create(true).onLine(NOISE);
    expect(warned).toEqual([NOISE]);
  });

  it('includes suppressed lines after a crash', () => {
    report.onLine(NOISE);
    report.onLine('printraft: a sentence.');
    expect(report.reportExit({ code: null, signal: 'SIGSEGV' })).toBe(139);
    expect(warned).toEqual(['printraft: a sentence.', NOISE, 'The app exited (SIGSEGV).']);
  });

  it('omits suppressed lines if the app was killed', () => {
    report.onLine(NOISE);
    expect(report.reportExit({ code: null, signal: 'SIGKILL' })).toBe(137);
    expect(warned).toEqual(['The app exited (SIGKILL).']);
  });

  it('is searched, including noise, for the cause of an early exit', () => {
    report.onLine('[1:1125/205340.4:ERROR:ozone_platform_x11.cc(245)] Missing X server or $DISPLAY');
    expect(report.explainEarlyExit({ code: null, signal: 'SIGSEGV' })).toContain(
      'Cannot connect to the display',
    );
  });
});

// The lines below are real output from Chromium, glibc and Electron.
const prefix = '[29656:1125/205340.422554:';
const early = (exit: Partial<EarlyExit>): EarlyExit => ({ code: null, signal: null, lines: [], ...exit });

describe('describeEarlyExit', () => {
  it.each<[string, Partial<EarlyExit>, string]>([
    [
      'a display that does not answer',
      {
        signal: 'SIGSEGV',
        lines: [`${prefix}ERROR:ozone_platform_x11.cc(245)] Missing X server or $DISPLAY`],
      },
      'Cannot connect to the display (it is not running, or access was denied)',
    ],
    [
      'a missing library',
      {
        code: 127,
        lines: [
          '/e/electron: error while loading shared libraries: libgtk-3.so.0: cannot open shared object file: No such file or directory',
        ],
      },
      'Electron needs libgtk-3.so.0, which is not installed',
    ],
    [
      'a sandbox that needs its helper',
      {
        signal: 'SIGTRAP',
        lines: [
          `${prefix}FATAL:setuid_sandbox_host.cc(163)] The SUID sandbox helper binary was found, but is not configured correctly. Rather than run without sandboxing I'm aborting now. You need to make sure that /e/chrome-sandbox is owned by root and has mode 4755.`,
        ],
      },
      "Electron is not allowed to create its sandbox (to fix this, run: sudo chown root '/e/chrome-sandbox' && sudo chmod 4755 '/e/chrome-sandbox')",
    ],
    [
      'no sandbox at all',
      {
        code: 133,
        lines: [`${prefix}FATAL:zygote_host_impl_linux.cc(128)] No usable sandbox! Update your kernel`],
      },
      'Electron is not allowed to create its sandbox',
    ],
    [
      'a crash that a shell reports',
      { code: 139 },
      'The app exited before its window opened (exit code 139: most likely the display or graphics driver)',
    ],
    [
      'a silent crash',
      { signal: 'SIGABRT' },
      'The app exited before its window opened (SIGABRT: most likely the display or graphics driver)',
    ],
    ['a plain error exit', { code: 1 }, 'The app exited before its window opened (exit code 1)'],
    ['an external kill', { signal: 'SIGKILL' }, 'The app exited before its window opened (SIGKILL)'],
  ])('explains %s', (_, exit, expected) => {
    expect(describeEarlyExit(early(exit))).toBe(expected);
  });
});

describe('isNoise', () => {
  it.each([
    '[590:1125/205959.641934:ERROR:bus.cc(407)] Failed to connect to the bus: No such file or directory',
    '[615:1125/210000.146625:ERROR:viz_main_impl.cc(181)] Exiting GPU process due to errors during initialization',
    '[1125/205339.837838:WARNING:vaapi_wrapper.cc(12)] nothing',
    '[29927:0100/000000.656231:ERROR:zygote_linux.cc(678)] write: Broken pipe (32)',
    '[590:12:1125/205959.641934:ERROR:dbus/bus.cc:407] Failed to connect to the bus',
    '(electron:4711): Gtk-WARNING **: 20:00:00.000: Theme parsing error',
    'Gtk-Message: 20:00:00.000: Failed to load module "canberra-gtk-module"',
    '(electron:4711): GLib-GIO-CRITICAL **: 20:00:00.000: g_settings_schema_source_lookup',
    'libva error: /usr/lib/dri/iHD_drv_video.so init failed',
  ])('suppresses %s', (line) => {
    expect(isNoise(line)).toBe(true);
  });

  it.each([
    '[1125/205339.837838:FATAL:electron_main_delegate.cc(287)] Running as root without --no-sandbox is not supported.',
    'printraft: /data is in use by another PrintRaft (process 12).',
    'PrintRaft is already running; showing its window.',
    'The renderer process exited (crashed).',
    '/e/electron: error while loading shared libraries: libgtk-3.so.0: cannot open shared object file',
    'DevTools listening on ws://127.0.0.1:1/devtools/browser/x',
    '[ERROR] of somebody else',
    'Error: of a script',
    '',
  ])('shows %j', (line) => {
    expect(isNoise(line)).toBe(false);
  });
});
