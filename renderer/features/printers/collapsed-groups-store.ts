/** The collapsed printer groups, persisted in `localStorage`. */
import { create } from 'zustand';
import { z } from 'zod';

const KEY = 'printraft.collapsedGroups';
const StoredGroups = z.array(z.string());

function loadGroups(): ReadonlySet<string> {
  try {
    return new Set(StoredGroups.parse(JSON.parse(localStorage.getItem(KEY) ?? '[]')));
  } catch {
    return new Set();
  }
}

export const useCollapsedGroups = create<{ groups: ReadonlySet<string> }>()(() => ({ groups: loadGroups() }));

export function setGroupCollapsed(group: string, collapsed: boolean): void {
  const groups = new Set(useCollapsedGroups.getState().groups);
  if (collapsed) groups.add(group);
  else groups.delete(group);
  useCollapsedGroups.setState({ groups });
  try {
    localStorage.setItem(KEY, JSON.stringify([...groups]));
  } catch {
    // Storage is unavailable, so the setting lasts until the page closes.
  }
}
