import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import { AlarmResponder, type ResponderPorts } from './alarm-responder.ts';
import { printingShop, printingStatus } from './testing/printing-shop.ts';

const faults = [{ kind: 'attention', code: '0C00-8042', text: '', finding: 'spaghetti' } as const];
const ALARM = { type: 'print.alarm', print: 'P-0001', seenBy: 'detector', photoAt: null } as const;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function setUp() {
  const { shop } = printingShop();
  shop.do({ type: 'printer.edit', id: 'P1', pauseOnAlarm: true });
  const pauses: string[] = [];
  /** Starts a workstation, and returns a function that gives it a status. */
  const start = (self: string, ports: Partial<ResponderPorts> = {}) => {
    const responder = new AlarmResponder({
      shop: () => shop,
      isHeld: () => true,
      capture: () => Promise.resolve({ type: 'image/jpeg', bytes: Buffer.of(1) }),
      keepPhoto: () => Promise.resolve(7),
      submit: (command) => Promise.resolve(shop.try(command)),
      pause: () => Promise.resolve(pauses.push(self) > 0),
      onError: (error) => expect.unreachable(String(error)),
      ...ports,
    });
    return (fields: Partial<PrinterStatus> = {}) => {
      responder.review(printingStatus('P1', fields));
      return vi.runAllTimersAsync();
    };
  };
  return { shop, pauses, start, alarm: () => shop.print('P-0001').alarm };
}

it('pauses once, even if a person resumes and another workstation takes over', async () => {
  const { shop, pauses, start } = setUp();
  const report = start('a');
  shop.do(ALARM);
  await Promise.all([report(), report(), start('b', { isHeld: () => false })()]);
  await report({ state: 'paused' });
  await report();
  await start('c')();
  expect(pauses).toEqual(['a']);
});

it('leaves the pause to the next owner if this one dies before the printer has paused', async () => {
  const { shop, pauses, start } = setUp();
  shop.do(ALARM);
  await start('a', { pause: () => new Promise(() => undefined) })();
  await start('b')();
  expect(pauses).toEqual(['b']);
});

it('does not overrule a person who resumes while the pause cannot be recorded', async () => {
  const { shop, pauses, start } = setUp();
  shop.do(ALARM);
  const report = start('a', { submit: () => Promise.reject(new Error('no majority')) });
  for (const state of ['printing', 'paused', 'printing'] as const) await report({ state });
  expect(pauses).toEqual(['a']);
});

it.each([
  { refusals: 2, outcome: 'done' },
  { refusals: Infinity, outcome: 'failed' },
])('sends a pause three times if the printer refuses $refusals', async ({ refusals, outcome }) => {
  const { shop, start, alarm } = setUp();
  shop.do(ALARM);
  let sent = 0;
  const report = start('a', { pause: () => Promise.resolve(++sent > refusals) });
  for (let n = 0; n < 6; n += 1) await report();
  expect([sent, alarm()?.pause]).toEqual([3, outcome]);
});

it('sends no further pause once a person has said that all is well', async () => {
  const { shop, start } = setUp();
  shop.do(ALARM);
  let sent = 0;
  const report = start('a', { pause: () => Promise.resolve(++sent > 1) });
  await report();
  shop.do({ type: 'print.dismissAlarm', id: 'P-0001' });
  await report();
  expect(sent).toBe(1);
});

it('makes an alarm of what a printer has paused for, and does not pause it again', async () => {
  const { pauses, start, alarm } = setUp();
  const report = start('a');
  await report({ state: 'paused', faults });
  await report({ state: 'paused', faults });
  await report();
  expect(alarm()).toMatchObject({ seenBy: 'printer', finding: 'spaghetti', photoAt: 7 });
  expect(pauses).toEqual([]);
});

it('ignores a finding that is left from the last print, until it comes back', async () => {
  const { start, alarm } = setUp();
  const report = start('a');
  await report({ state: 'idle', faults });
  await report({ faults });
  expect(alarm()).toBeNull();
  await report();
  await report({ faults });
  expect(alarm()?.finding).toBe('spaghetti');
});
