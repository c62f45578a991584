import { setImmediate as settle } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import { AlarmResponder, type ResponderPorts } from './alarm-responder.ts';
import { printingShop, printingStatus } from './testing/printing-shop.ts';

const faults = [{ kind: 'attention', code: '0C00-8042', text: '', finding: 'spaghetti' } as const];
const ALARM = { type: 'print.alarm', print: 'P-0001', seenBy: 'detector', photoAt: null } as const;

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
      pause: () => Promise.resolve(void pauses.push(self)),
      onError: (error) => expect.unreachable(String(error)),
      ...ports,
    });
    return (fields: Partial<PrinterStatus> = {}) => {
      responder.review(printingStatus('P1', fields));
      return settle();
    };
  };
  return { shop, pauses, start, alarm: () => shop.print('P-0001').alarm };
}

it('pauses once, even if a person resumes and another workstation takes over', async () => {
  const { shop, pauses, start } = setUp();
  const report = start('a');
  shop.do(ALARM);
  await Promise.all([report(), report(), start('b')()]);
  await report({ state: 'paused' });
  await report();
  await start('c')();
  expect(pauses).toEqual(['a']);
});

it('leaves the pause to the next owner if it could not be committed', async () => {
  const { shop, pauses, start } = setUp();
  shop.do(ALARM);
  await start('a', { submit: () => Promise.reject(new Error('no majority')) })();
  await start('b', { isHeld: () => false })();
  await start('c')();
  expect(pauses).toEqual(['c']);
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
