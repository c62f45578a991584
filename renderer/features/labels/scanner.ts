/** A handheld scanner acts as a keyboard. It types a code in a burst, faster than a person, and then Enter. */
import { OVERLAY_SELECTOR } from '../../shell/use-menu-action-handler.ts';
import { useOverlay } from '../../shell/overlay-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { openDialog, useUiStore } from '../../store/ui-store.ts';
import { couldStartCode, findSpool, MIN_CODE_LENGTH, usCharacter } from './codes.ts';

/** The longest pause within a burst. */
const MAX_GAP_MS = 60;
const IGNORED_KEYS = ['Shift', 'CapsLock', 'Control', 'Alt', 'AltGraph'];

type Scanner = Readonly<{
  /** Runs the shortcut that the last `keyCount` keys have matched, unless they are part of a scan. */
  unlessScanning: (keyCount: number, run: () => void) => void;
  stop: () => void;
}>;

const getSpools = () => useReplica.getState().tables.spools;

/** Opens the spool whose label is scanned. */
export function listenForScans(): Scanner {
  let burst = '';
  /** The keys of the burst as they would read in the US layout. */
  let usBurst = '';
  let lastKeyAt = 0;
  /** The focused field's text before the burst. */
  let textBefore = '';
  let delayedShortcut: ReturnType<typeof setTimeout> | undefined;

  const onKey = (event: Event) => {
    // Autofill sends a `keydown` without a key.
    if (!(event instanceof KeyboardEvent)) return;
    const { key, timeStamp, target } = event;
    if (IGNORED_KEYS.includes(key)) return;
    if (timeStamp - lastKeyAt > MAX_GAP_MS || event.repeat) burst = '';
    lastKeyAt = timeStamp;
    const isChord = event.metaKey || (event.ctrlKey && !event.altKey);
    if ((key.length === 1 || key === 'Dead') && !isChord) {
      if (burst !== '') clearTimeout(delayedShortcut);
      else if (target instanceof HTMLInputElement) textBefore = target.value;
      usBurst = (burst === '' ? '' : usBurst) + usCharacter(event);
      if (key !== 'Dead') burst += key;
      return;
    }
    if (key === 'Enter' && burst.length >= MIN_CODE_LENGTH) {
      const known = [burst, usBurst].find((code) => findSpool(getSpools(), code) !== undefined);
      finishScan(event, known ?? burst, textBefore);
    }
    burst = '';
  };

  addEventListener('keydown', onKey, { capture: true });
  return {
    unlessScanning(keyCount, run) {
      if (burst.length > keyCount) return;
      const start = () => {
        burst = '';
        run();
      };
      // Only the next key can tell the shortcut `w` from `web+spoolman:`.
      if (couldStartCode(getSpools(), burst)) delayedShortcut = setTimeout(start, MAX_GAP_MS);
      else start();
    },
    stop() {
      clearTimeout(delayedShortcut);
      removeEventListener('keydown', onKey, { capture: true });
    },
  };
}

function finishScan(event: KeyboardEvent, code: string, textBefore: string): void {
  const { target } = event;
  const field = target instanceof HTMLInputElement && target.selectionStart !== null ? target : null;
  // These take a spool's id as their input.
  if (field !== null && (field.name === 'id' || useOverlay.getState().open !== null)) return;
  const canOpen =
    document.querySelector(OVERLAY_SELECTOR) === null || useUiStore.getState().dialog?.form === 'spool.scan';
  const acceptsText = target instanceof Element && target.matches(':read-write, select');
  // Other codes, such as a lot number, may be meant for the field.
  if ((acceptsText || !canOpen) && findSpool(getSpools(), code) === undefined) return;
  // Enter would press the focused button, or submit the open form.
  event.preventDefault();
  event.stopPropagation();
  if (field !== null) {
    field.setRangeText(textBefore, 0, field.value.length, 'end');
    field.dispatchEvent(new Event('input', { bubbles: true }));
  }
  if (canOpen) openDialog({ form: 'spool.scan', code });
}
