/** Keyboard input for the focused field. */
import type { Locator } from 'playwright-core';

/** Longer values are pasted, as a user would do. */
const MAX_TYPED_LENGTH = 60;

/**
 * Replaces the field's value.
 * @param type as returned by `focusByKeyboard`
 */
export async function typeInto(field: Locator, value: string, type: string | null): Promise<void> {
  const { keyboard } = field.page();
  if (type === 'date' || type === 'datetime-local') return typeDate(field, value);
  await keyboard.press('ControlOrMeta+a');
  if (value === '') await keyboard.press('Delete');
  else if (value.length > MAX_TYPED_LENGTH || value.includes('\n')) await keyboard.insertText(value);
  else await keyboard.type(value);
}

/** Types the segments in English Chromium's order: month, day, year, hour, minute, AM/PM. */
async function typeDate(field: Locator, value: string): Promise<void> {
  const { keyboard } = field.page();
  const [, year = '', month = '', day = '', hour, minute = ''] =
    /^(\d+)-(\d+)-(\d+)(?:T(\d+):(\d+))?$/.exec(value) ?? [];
  for (let part = 0; part < 6; part += 1) await keyboard.press('ArrowLeft');
  await keyboard.type(`${month}${day}${year}`);
  if (hour !== undefined) {
    await keyboard.press('ArrowRight');
    const twelve = Number(hour) % 12 === 0 ? 12 : Number(hour) % 12;
    await keyboard.type(`${String(twelve).padStart(2, '0')}${minute}${Number(hour) < 12 ? 'A' : 'P'}`);
  }
  const typed = await field.inputValue();
  if (typed !== value) throw new Error(`typed ${value}, but the field holds "${typed}"`);
}

/** Selects an option by value or label with the arrow keys. */
export async function chooseOption(field: Locator, wanted: string): Promise<void> {
  const steps = await field.evaluate((select, name) => {
    if (!(select instanceof HTMLSelectElement)) throw new Error('not a select element');
    const options = [...select.options].filter((option) => !option.disabled && !option.hidden);
    const to = options.findIndex((option) => option.value === name || option.label === name);
    return to < 0 ? null : to - options.findIndex((option) => option.selected);
  }, wanted);
  if (steps === null) throw new Error(`there is no option ${wanted}`);
  const key = steps < 0 ? 'ArrowUp' : 'ArrowDown';
  for (let n = 0; n < Math.abs(steps); n += 1) await field.page().keyboard.press(key);
}
