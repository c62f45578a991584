/**
 * Drops the second click of a double click or tap, wherever it lands: by then another button may be under the finger. Keys
 * and clicks on other places are not affected, however quick, and neither is selecting a word, which needs no click.
 */

/** Browsers count a mouse's clicks by the system's setting. Not all count taps, so those are compared by time and place. */
const TAP_MS = 400;
const TAP_PX = 24;

/** A slower or less steady tap counts too if the button has become another one, as when Pause turns into Resume. */
const SWAP_MS = 1_000;

type Press = Pick<PointerEvent, 'timeStamp' | 'clientX' | 'clientY'>;

const follows = (press: Press, last: Press | null): boolean =>
  last !== null &&
  press.timeStamp - last.timeStamp < TAP_MS &&
  Math.hypot(press.clientX - last.clientX, press.clientY - last.clientY) < TAP_PX;

const buttonAt = ({ target }: Event) => (target as Element).closest('button');
const labelOf = (button: Element) => button.ariaLabel ?? button.textContent;

/** Returns a test of whether a press meets another button in the place of the one that was clicked. */
function watchSwap(click: MouseEvent): (press: PointerEvent) => boolean {
  const clicked = buttonAt(click);
  if (clicked === null) return () => false;
  const label = labelOf(clicked);
  const { left, right, top, bottom } = clicked.getBoundingClientRect();
  return (press) => {
    const { clientX: x, clientY: y } = press;
    const pressed = buttonAt(press);
    const isSamePlace = x >= left && x <= right && y >= top && y <= bottom;
    return (
      press.timeStamp - click.timeStamp < SWAP_MS &&
      isSamePlace &&
      pressed !== null &&
      labelOf(pressed) !== label
    );
  };
}

/** Call it once, before anything else listens to clicks. */
export function ignoreDoubleTaps(page: Pick<Window, 'addEventListener'>): void {
  /** The last click that took effect. Someone who goes on clicking means it, and gets through again after it. */
  let accepted: Press | null = null;
  let isSwapped: (press: PointerEvent) => boolean = () => false;
  let press: Readonly<{ isTap: boolean; isQuick: boolean }> | null = null;
  page.addEventListener(
    'pointerdown',
    (event) => {
      const isTap = event.pointerType !== 'mouse';
      press = { isTap, isQuick: follows(event, accepted) || (isTap && isSwapped(event)) };
    },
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
      } else {
        accepted = event;
        isSwapped = watchSwap(event);
      }
    },
    { capture: true },
  );
}
