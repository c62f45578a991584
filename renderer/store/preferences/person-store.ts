/** The name that was picked on this device in a shop without sign-in, persisted in `localStorage`. */
import { z } from 'zod';
import { create } from 'zustand';

const KEY = 'printraft.operators';

/** `picked` is empty for nobody. `known` has the names that earlier versions kept on the device. */
const Stored = z.object({ picked: z.string(), known: z.array(z.string()) });
type Stored = z.infer<typeof Stored>;

function load(): Stored {
  try {
    return Stored.parse(JSON.parse(localStorage.getItem(KEY) ?? ''));
  } catch {
    return { picked: '', known: [] };
  }
}

export const usePickedPerson = create<Stored>()(load);

/** Attributes this window's later commands to that person. */
export const pickPerson = (picked: string): void => save({ picked });

/** Hands the device's old names to the shop. One that `add` could not save is kept for the next time. */
export async function moveOldNames(add: (name: string) => Promise<boolean>): Promise<void> {
  const { known } = usePickedPerson.getState();
  const added = await Promise.all(known.map(add));
  if (added.includes(true)) save({ known: known.filter((_, index) => !added[index]) });
}

function save(change: Partial<Stored>): void {
  usePickedPerson.setState(change);
  try {
    localStorage.setItem(KEY, JSON.stringify(usePickedPerson.getState()));
  } catch {
    // Storage is unavailable, so the setting lasts until the page closes.
  }
}
