import { EventEmitter } from 'node:events';
import { expect, it } from 'vitest';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createNotifier, type NotifierAdapter } from './notifier.ts';

const text = { title: 'Print finished', body: 'bracket.gcode on MK4S-1 (J-0042)' };

/** Creates a notifier on a fake Electron adapter. */
function setup({ isSupported = true, show = (): void => undefined } = {}) {
  const created: (EventEmitter & { options: unknown })[] = [];
  const adapter: NotifierAdapter = {
    isSupported: () => isSupported,
    create: (options) => {
      const notification = Object.assign(new EventEmitter(), { options, show });
      created.push(notification);
      return notification;
    },
    signal: () => void shown.push('signal'),
  };
  const shown: string[] = [];
  const logged: string[] = [];
  const notify = createNotifier({
    adapter,
    icon: '/icons/app/64x64.png',
    show: () => shown.push('window'),
    log: testLogger(logged),
  });
  return { notify, made: created, shown, said: logged };
}

it('shows the text and opens the window on click', () => {
  const { notify, made: created, shown } = setup();
  notify(text);
  expect(created[0]!.options).toEqual({ ...text, icon: '/icons/app/64x64.png' });
  created[0]!.emit('click');
  expect(shown).toEqual(['window']);
});

it('draws attention in another way if the system refuses a notification', () => {
  const { notify, made: created, shown } = setup();
  notify(text);
  created[0]!.emit('failed', {}, 'not signed');
  expect(shown).toEqual(['signal']);
});

it('does nothing if notifications are unsupported', () => {
  const { notify, made: created, said: logged } = setup({ isSupported: false });
  notify(text);
  expect([created, logged]).toEqual([[], []]);
});

it('logs synchronous and asynchronous failures without throwing', () => {
  const { notify, made: created, said: logged } = setup();
  notify(text);
  created[0]!.emit('failed', {}, 'not signed');
  const broken = setup({
    show: () => {
      throw new Error('no bus');
    },
  });
  broken.notify(text);
  expect(logged).toEqual(['Could not show a notification. not signed']);
  expect(broken.said).toEqual(['Could not show a notification. Error: no bus']);
});
