import { CircleCheck, Undo2, X } from 'lucide-react';
import { createContext, useContext, useEffect, useRef, useState } from 'react';
import { toast, Toaster } from 'sonner';
import type { Words } from '../../shared/words/words.ts';
import { Sentence } from '../parts/sentence.tsx';
import { useTakeBack } from '../store/commander-context.ts';
import { dismiss, useDeeds } from '../store/done.ts';
import type { Done } from '../store/done.ts';
import { useWords } from '../store/language.ts';
import { manyWords } from '../view/activity-together.ts';
import { ownDeedWords, ownUndoWords } from '../view/activity-words.ts';
import { removalWords } from '../view/taken-back.ts';
import { useCountdown } from './use-countdown.ts';

/** The change remains available on the Activity screen afterwards. */
const SHOWN_MS = 12_000;
/** Focuses the toasts; Esc returns. */
export const TOASTS_KEY = 'F8';

/** True while the toasts are hovered or focused, which pauses their timers. */
const Held = createContext(false);

/** Toasts for this window's recent changes, with Undo buttons. */
export function Toasts() {
  const { t } = useWords();
  const told = useDeeds((deeds) => deeds.told);
  const [hovered, setHovered] = useState(false);
  const [focused, setFocused] = useState(false);
  const shown = useRef<ReadonlySet<string>>(new Set());
  useEffect(() => {
    const now = new Set(told.map(({ id }) => id));
    for (const id of shown.current) if (!now.has(id)) toast.dismiss(id);
    for (const done of told) {
      const { id } = done;
      if (!shown.current.has(id)) toast.custom(() => <DoneToast done={done} />, { id, duration: Infinity });
    }
    shown.current = now;
  }, [told]);
  useEffect(
    () =>
      useDeeds.subscribe((deeds) => {
        if (deeds.told.length > 0) return;
        // Removed elements fire no `pointerleave` or `blur`.
        setHovered(false);
        setFocused(false);
      }),
    [],
  );
  return (
    <Held value={hovered || focused}>
      <div
        onPointerMove={() => setHovered(true)}
        onPointerLeave={() => setHovered(false)}
        onFocus={() => setFocused(true)}
        onBlur={() => setFocused(false)}
      >
        <Toaster
          className="toasts"
          position="bottom-left"
          visibleToasts={3}
          expand
          gap={8}
          hotkey={[TOASTS_KEY]}
          containerAriaLabel={t('shell.toasts.label')}
          swipeDirections={[]}
        />
      </div>
    </Held>
  );
}

function didWords(words: Words, did: Done['did']): string {
  if ('nothing' in did) return words.t('shell.toasts.nothing');
  if ('original' in did) return ownUndoWords(words, did.original);
  if ('changes' in did) return ownDeedWords(words, did);
  return words.t('activity.own', { deed: manyWords(words, did) });
}

function DoneToast({ done }: Readonly<{ done: Done }>) {
  const { id, did } = done;
  const words = useWords();
  const { t } = words;
  const takeBack = useTakeBack();
  const held = useContext(Held);
  // Some of the changes may already have been undone.
  const undo = useDeeds(({ told }) => told.find((each) => each.id === id)?.undo) ?? done.undo;
  const undoable = undo.length > 0 && done.member?.back !== null;
  const action = 'changes' in did ? did.action : null;
  const removal = undoable && action !== null ? removalWords(words, action) : null;
  useCountdown(SHOWN_MS, held, () => dismiss(id));
  const close = () => {
    dismiss(id);
    // Move the focus before the button is removed.
    document.querySelector('main')?.focus({ preventScroll: true });
  };
  return (
    <div className="toast">
      {'nothing' in did ? (
        <Undo2 aria-hidden size={15} className="muted" />
      ) : (
        <CircleCheck aria-hidden size={15} className="tone" data-tone="good" />
      )}
      <div>
        <p>
          <Sentence>{didWords(words, did)}</Sentence>
        </p>
        {removal !== null && <small className="muted">{removal}</small>}
      </div>
      <div className="toast-actions">
        {undoable && (
          <button
            type="button"
            className="button small"
            onClick={() => {
              takeBack(undo);
              close();
            }}
          >
            <Undo2 aria-hidden size={13} />
            {t('shell.toasts.undo')}
          </button>
        )}
        <button
          type="button"
          className="button icon quiet small"
          aria-label={undoable ? t('shell.toasts.keep') : t('shell.toasts.close')}
          title={undoable ? t('shell.toasts.keep') : t('shell.toasts.close')}
          onClick={close}
        >
          <X aria-hidden size={13} />
        </button>
      </div>
    </div>
  );
}
