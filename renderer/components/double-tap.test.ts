import { expect, it } from 'vitest';
import { ignoreDoubleTaps } from './double-tap.ts';

type Tap = readonly [ms: number, x: number, detail: number];

/** Which of the clicks take effect. */
function play(pointerType: string, taps: readonly Tap[]): boolean[] {
  const page = Object.assign(new EventTarget(), { closest: () => null });
  ignoreDoubleTaps(page as EventTarget as Window);
  return taps.map(([timeStamp, clientX, detail]) => {
    const send = (type: string) => {
      const event = Object.assign(new Event(type, { cancelable: true }), {
        pointerType,
        clientX,
        clientY: 0,
        detail,
      });
      return page.dispatchEvent(Object.defineProperty(event, 'timeStamp', { value: timeStamp }));
    };
    send('pointerdown');
    return send('click');
  });
}

// prettier-ignore
it.each<[string, string, Tap[], boolean[]]>([
  ['drops a second tap that the browser does not count', 'touch', [[0, 0, 1], [200, 9, 1]], [true, false]],
  ['takes a quick tap on another place', 'touch', [[0, 0, 1], [100, 44, 1]], [true, true]],
  ['drops the second click of a slow double click', 'mouse', [[0, 0, 1], [800, 0, 2]], [true, false]],
  ['lets someone through who goes on clicking', 'mouse', [[0, 0, 1], [150, 0, 2], [300, 0, 3], [450, 0, 4]], [true, false, false, true]],
])('%s', (_, pointerType, taps, expected) => {
  expect(play(pointerType, taps)).toEqual(expected);
});
