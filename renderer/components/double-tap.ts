/**
 * Drops the second click of a double click or tap, wherever it lands: by then another button may be under the finger. Keys
 * and clicks on other places are not affected, however quick, and neither is selecting a word, which needs no click.
 */

/** Browsers count a mouse's clicks by the system's setting. Not all count taps, so those are compared by time and place. */
const TAP_MS = 400;
const TAP_PX = 24;

type Press = Pick<PointerEvent, 'timeStamp' | 'clientX' | 'clientY'>;

const follows = (press: Press, last: Press | null): boolean =>
  last !== null &&
  press.timeStamp - last.timeStamp < TAP_MS &&
  Math.hypot(press.clientX - last.clientX, press.clientY - last.clientY) < TAP_PX;

/** Call it once, before anything else listens to clicks. */
export function ignoreDoubleTaps(page: Pick<Window, 'addEventListener'>): void {
  /** The last click that took effect. Someone who goes on clicking means it, and gets through again after it. */
  let accepted: Press | null = null;
  let press: Readonly<{ isTap: boolean; isQuick: boolean }> | null = null;
  page.addEventListener(
    'pointerdown',
    (event) => (press = { isTap: event.pointerType !== 'mouse', isQuick: follows(event, accepted) }),
    { capture: true },
  );
  page.addEventListener(
    'click',
    (event) => {
      // Keys, screen readers and scripts click without a press, and so does a label on behalf of its field.
      if (press === null || event.detail === 0) return;
      const { isTap, isQuick } = press;
      press = null;
      if (event.detail === 2 || (isQuick && (isTap || event.detail > 2))) {
        event.preventDefault();
        event.stopImmediatePropagation();
      } else accepted = event;
    },
    { capture: true },
  );
}
