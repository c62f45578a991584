import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CliError, UnknownOutcomeError } from './errors.ts';
import { runMenu } from './menu.ts';
import type { ShopApi } from './api.ts';

const EMPTY_API: ShopApi = {
  printers: () => Promise.resolve([]),
  addPrinter: () => Promise.resolve(),
  filaments: () => Promise.resolve([]),
  addFilament: () => Promise.resolve(),
  jobs: () => Promise.resolve([]),
  addJob: () => Promise.resolve(),
  setJobStatus: () => Promise.resolve(),
  exportFile: () => Promise.reject(new Error('not used by the menu')),
  previewImport: () => Promise.reject(new Error('not used by the menu')),
  importFile: () => Promise.reject(new Error('not used by the menu')),
  status: () => Promise.reject(new Error('not used by the menu')),
  leader: () => Promise.reject(new Error('not used by the menu')),
  peers: () => Promise.reject(new Error('not used by the menu')),
  membership: () => Promise.reject(new Error('not used by the menu')),
  recover: () => Promise.resolve({ ok: true, invitation: null }),
  manage: () => Promise.reject(new Error('not used by the menu')),
};

/** Runs the menu. Returns its output and the number of prompts. */
async function session(answers: readonly string[], api: Partial<ShopApi> = {}, interactive = false) {
  let output = '';
  let asked = 0;
  const ask = (question: string) => {
    output += question;
    return Promise.resolve(answers[asked++] ?? null);
  };
  const write = (text: string) => void (output += text);
  const prompter = { interactive, ask, close: () => undefined };
  await runMenu({ api: { ...EMPTY_API, ...api }, prompter, write });
  return { output, asked };
}

const refuse = (failure: CliError) => () => Promise.reject(failure);
const spool = { id: 'S1', type: 'PLA', color: 'red', total_weight: 9, remaining_weight: 8.5 } as const;

describe('runMenu', () => {
  it('lists the original entries in order', async () => {
    expect((await session(['8'])).output).toMatch(
      /1\. POST Printer.*2\. GET Printers.*3\. POST Filament.*4\. GET Filaments.*5\. POST Print Job.*6\. GET Print Jobs.*7\. Update Print Job Status.*8\. Exit.*Goodbye!/s,
    );
  });

  it.each<[string, string[], (requests: unknown[]) => Partial<ShopApi>, unknown]>([
    [
      '1',
      ['P1', 'Prusa', 'MK4S'],
      (requests) => ({ addPrinter: (printer) => Promise.resolve(void requests.push(printer)) }),
      { id: 'P1', company: 'Prusa', model: 'MK4S' },
    ],
    [
      '3',
      ['S1', 'pla', 'red', '750.5'],
      (requests) => ({ addFilament: (filament) => Promise.resolve(void requests.push(filament)) }),
      { id: 'S1', type: 'PLA', color: 'red', total: 750.5, remaining: 750.5 },
    ],
    [
      '5',
      ['J1', 'P1', 'S1', 'a.gcode', '12'],
      (requests) => ({ addJob: (job) => Promise.resolve(void requests.push(job)) }),
      { id: 'J1', printer: 'P1', filament: 'S1', file: 'a.gcode', weight: 12 },
    ],
    [
      '7',
      ['J1', 'running'],
      (requests) => ({ setJobStatus: (id, status) => Promise.resolve(void requests.push({ id, status })) }),
      { id: 'J1', status: 'running' },
    ],
  ])('submits the form of entry %s', async (choice, answers, stubApi, sent) => {
    const requests: unknown[] = [];
    const { output } = await session([choice, ...answers, '8'], stubApi(requests));
    expect(requests).toEqual([sent]);
    expect(output).toContain('Response: Operation completed successfully');
  });

  it('shows why a request was rejected', async () => {
    const rejecting = refuse(new CliError('refused', 'Invalid or duplicate printer ID'));
    const { output } = await session(['1', 'P1', 'a', 'b', '8'], { addPrinter: rejecting });
    expect(output).toContain('Response: Error: Invalid or duplicate printer ID\n');
  });

  it('shows an error instead of an empty list if loading fails', async () => {
    const rejecting = refuse(new CliError('unavailable', 'no majority'));
    const { output } = await session(['2', '8'], { printers: rejecting });
    expect(output).toContain('Response: Error: no majority\n');
    expect(output).not.toContain('No printers found');
  });

  it('suggests checking the list after an unknown outcome', async () => {
    const unknown = refuse(new UnknownOutcomeError('the connection was closed.', 'k'));
    const { output } = await session(['7', 'J1', 'Done', '8'], { setJobStatus: unknown });
    expect(output).toContain('was closed. Check the list before trying again.');
  });

  it('escapes control characters in records', async () => {
    const evil = { ...spool, color: '\u001b[2Jred' };
    const { output } = await session(['4', '5', 'a', 'b', 'c', 'd', 'x', '8'], {
      filaments: () => Promise.resolve([evil]),
    });
    expect(output.match(/\\u\{1b\}\[2Jred/g)).toHaveLength(2);
    expect(output).not.toContain('\u001b');
  });

  it.each([
    ['3', 'S1', 'PLA', 'red', '12g'],
    ['3', 'S1', 'WOOD', 'red', '12'],
    ['1', 'P1', '', 'MK4S'],
    ['5', 'J1', 'P1', 'S1', 'a', ''],
  ])('does not submit invalid input for entry %s', async (...answers) => {
    const fault = () => Promise.reject(new Error('sent'));
    const { output } = await session([...answers, '8'], {
      addPrinter: fault,
      addFilament: fault,
      addJob: fault,
    });
    expect(output).toMatch(/Response: Error: .+\n/);
    expect(output).toMatch(/Goodbye!\n$/);
  });

  it('asks again after invalid input at a terminal', async () => {
    const { output } = await session(['3', 'S1', 'wood', 'pla', 'red', 'x', '5', '8'], {}, true);
    expect(output).toContain('Filament type must be one of');
    expect(output).toContain('Weight must be a number');
    expect(output).toContain('Operation completed successfully');
  });

  it('cancels a form on an empty answer at a terminal', async () => {
    const { output, asked } = await session(['3', 'S1', 'wood', '', '8'], {}, true);
    expect(output).toContain('Response: Error: All fields are required.');
    expect(asked).toBe(5);
  });
});

it('survives arbitrary input until it ends', async () => {
  const line = fc.oneof(
    fc.constantFrom('1', '2', '3', '4', '5', '6', '7', 'PLA', '12', '', '\u001b[A'),
    fc.string(),
  );
  const failing = fc.constantFrom<Partial<ShopApi>>(
    {},
    {
      printers: refuse(new CliError('unavailable', 'x')),
      addPrinter: refuse(new CliError('refused', '\u001b[2J')),
    },
  );
  await fc.assert(
    fc.property(fc.array(line), failing, fc.boolean(), async (answers, api, interactive) => {
      const { output, asked } = await session(answers, api, interactive);
      expect(output).toMatch(/Goodbye!\n$/);
      expect(output).not.toContain('\u001b');
      if (!answers.some((answer) => answer.trim() === '8')) expect(asked).toBe(answers.length + 1);
    }),
  );
});
