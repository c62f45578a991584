import { beforeEach, describe, expect, it } from 'vitest';
import { createReport } from './report.ts';
import type { AppReport } from './report.ts';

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
