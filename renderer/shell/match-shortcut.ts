/** Maps key presses to actions. The caller keeps the state of a partial sequence. */
import { type Chord, PAGE_ACTIONS, type PageAction, type PageActionId } from '#shared/contract/actions.ts';

/** The relevant fields of a keyboard event. */
export type KeyPress = Readonly<{
  key: string;
  ctrlKey: boolean;
  metaKey: boolean;
  altKey: boolean;
  shiftKey: boolean;
  /** A timestamp in ms, from any clock. */
  at: number;
}>;

export type ShortcutContext = Readonly<{
  isMac: boolean;
  /** True in the desktop app, where no browser shortcuts conflict. */
  inApp: boolean;
  singleKeys: boolean;
  /** The focus is in a field. */
  typing: boolean;
  /** The open overlay. `dialog` includes menus. */
  overlay: 'nothing' | 'palette' | 'dialog';
}>;

/** The keys typed so far of a multi-key shortcut. */
export type PendingSequence = Readonly<{ keys: string; at: number }> | null;

/** Maximum delay between the keys of a sequence. */
const SEQUENCE_TIMEOUT_MS = 1_500;

const NO_MATCH = { action: null, pending: null } as const;

/**
 * @param pending the partial sequence returned for the previous key
 * @returns the matched action or a partial sequence; both are null if the key is unhandled
 */
export function matchShortcut(
  pressed: KeyPress,
  context: ShortcutContext,
  pending: PendingSequence,
): Readonly<{ action: PageActionId | null; pending: PendingSequence }> {
  const { isMac, inApp, singleKeys, typing, overlay } = context;
  const { key, ctrlKey, metaKey, altKey, at } = pressed;
  if (isMac ? metaKey && !ctrlKey : ctrlKey && !metaKey) {
    const found = altKey ? undefined : PAGE_ACTIONS.find((action) => isChord(action, pressed, inApp));
    if (found === undefined) return NO_MATCH;
    // The palette works everywhere except over another dialog.
    const allowed = found.id === 'palette' ? overlay !== 'dialog' : overlay === 'nothing' && !typing;
    return { action: allowed ? found.id : null, pending: null };
  }
  if (ctrlKey || metaKey || altKey || !singleKeys || typing || overlay !== 'nothing') return NO_MATCH;
  const sequence =
    pending !== null && at - pending.at <= SEQUENCE_TIMEOUT_MS ? `${pending.keys} ${key}` : key;
  for (const keys of new Set([sequence, key])) {
    const found = PAGE_ACTIONS.find((action) => action.keys === keys);
    if (found !== undefined) return { action: found.id, pending: null };
    if (PAGE_ACTIONS.some((action) => action.keys?.startsWith(`${keys} `)))
      return { action: null, pending: { keys, at } };
  }
  return NO_MATCH;
}

function isChord({ chord, chordInApp }: PageAction, { key, shiftKey }: KeyPress, inApp: boolean): boolean {
  if (chord === undefined || shiftKey || (chordInApp === true && !inApp)) return false;
  return keyOf(chord).toLowerCase() === key.toLowerCase();
}

const keyOf = (chord: Chord) => chord.slice('CmdOrCtrl+'.length);

/** Returns the key caps for an action's sequence (empty if it has none) and chord (null if unavailable). */
export function getKeyCaps(
  { keys, chord, chordInApp }: PageAction,
  { isMac, inApp }: Pick<ShortcutContext, 'isMac' | 'inApp'>,
): Readonly<{ single: readonly string[]; chord: readonly ['Cmd' | 'Ctrl', string] | null }> {
  const works = chord !== undefined && (chordInApp !== true || inApp);
  return {
    single: keys?.split(' ') ?? [],
    chord: works ? [isMac ? 'Cmd' : 'Ctrl', keyOf(chord)] : null,
  };
}
