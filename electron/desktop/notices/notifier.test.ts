import { EventEmitter } from 'node:events';
import { expect, it } from 'vitest';
import { testLogger } from '../../logging/testing/test-logger.ts';
import { createNotifier, type NotifierKit } from './notifier.ts';

const text = { title: 'Print finished', body: 'bracket.gcode on MK4S-1 (J-0042)' };

/** Creates a notifier on a fake Electron adapter. */
function desk({ isSupported = true, show = (): void => undefined } = {}) {
  const made: (EventEmitter & { options: unknown })[] = [];
  const kit: NotifierKit = {
    isSupported: () => isSupported,
    create: (options) => {
      const notification = Object.assign(new EventEmitter(), { options, show });
      made.push(notification);
      return notification;
    },
  };
  const shown: string[] = [];
  const said: string[] = [];
  const notify = createNotifier({
    kit,
    icon: '/icons/app/64x64.png',
    show: () => shown.push('window'),
    log: testLogger(said),
  });
  return { notify, made, shown, said };
}

it("shows the text and opens the window on click", () => {
  const { notify, made, shown } = desk();
  notify(text);
  expect(made[0]!.options).toEqual({ ...text, icon: '/icons/app/64x64.png' });
  made[0]!.emit('click');
  expect(shown).toEqual(['window']);
});

it("does nothing if notifications are unsupported", () => {
  const { notify, made, said } = desk({ isSupported: false });
  notify(text);
  expect([made, said]).toEqual([[], []]);
});

it("logs synchronous and asynchronous failures without throwing", () => {
  const { notify, made, said } = desk();
  notify(text);
  made[0]!.emit('failed', {}, 'not signed');
  const broken = desk({
    show: () => {
      throw new Error('no bus');
    },
  });
  broken.notify(text);
  expect(said).toEqual(['Could not show a notification. not signed']);
  expect(broken.said).toEqual(['Could not show a notification. Error: no bus']);
});
