/** The collapsed printer groups, persisted in `localStorage`. */
import { create } from 'zustand';
import { z } from 'zod';

const KEY = 'printraft.folded';
const Kept = z.array(z.string());

function stored(): ReadonlySet<string> {
  try {
    return new Set(Kept.parse(JSON.parse(localStorage.getItem(KEY) ?? '[]')));
  } catch {
    return new Set();
  }
}

export const useFolded = create<{ groups: ReadonlySet<string> }>()(() => ({ groups: stored() }));

export function fold(group: string, folded: boolean): void {
  const groups = new Set(useFolded.getState().groups);
  if (folded) groups.add(group);
  else groups.delete(group);
  useFolded.setState({ groups });
  try {
    localStorage.setItem(KEY, JSON.stringify([...groups]));
  } catch {
    // Storage is unavailable, so the setting lasts until the page closes.
  }
}
