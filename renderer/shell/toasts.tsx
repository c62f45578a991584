import { CircleCheck, Undo2, X } from 'lucide-react';
import { createContext, Fragment, useContext, useEffect, useRef, useState } from 'react';
import { toast, Toaster } from 'sonner';
import type { Translator } from '#shared/i18n/translator.ts';
import { TextWithIds } from '../components/text-with-ids.tsx';
import { useUndo } from '../store/commands/command-context.ts';
import { type CompletedAction, dismissToast, useUndoStore } from '../store/undo/undo-store.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { formatBatch } from '../lib/activity-batches.ts';
import { formatOwnAction, formatOwnUndo } from '../features/activity/format-activity.ts';
import { formatUndoHint } from '../store/undo/format-undo.ts';
import { useAllows } from '../store/access/auth-store.ts';

/** The change remains available under Activity afterwards. */
const TOAST_DURATION_MS = 12_000;
/** Focuses the toasts; Esc returns. */
export const TOASTS_KEY = 'F8';

/** True while the toasts are hovered or focused, which pauses their timers. */
const PausedContext = createContext(false);

/** Toasts for this window's recent changes, with Undo buttons. */
export function Toasts() {
  const { t } = useTranslator();
  const toasts = useUndoStore((state) => state.toasts);
  const [hovered, setHovered] = useState(false);
  const [focused, setFocused] = useState(false);
  const shownIds = useRef<ReadonlySet<string>>(new Set());
  useEffect(() => {
    const currentIds = new Set(toasts.map(({ id }) => id));
    for (const id of shownIds.current) if (!currentIds.has(id)) toast.dismiss(id);
    for (const done of toasts) {
      const { id } = done;
      if (!shownIds.current.has(id))
        toast.custom(() => <ChangeToast done={done} />, { id, duration: Infinity });
    }
    shownIds.current = currentIds;
  }, [toasts]);
  useEffect(
    () =>
      useUndoStore.subscribe((state) => {
        if (state.toasts.length > 0) return;
        // Removed elements fire no `pointerleave` or `blur`.
        setHovered(false);
        setFocused(false);
      }),
    [],
  );
  return (
    <PausedContext value={hovered || focused}>
      <div
        onPointerMove={() => setHovered(true)}
        onPointerLeave={() => setHovered(false)}
        onFocus={() => setFocused(true)}
        onBlur={() => setFocused(false)}
      >
        <Toaster
          className="toasts"
          position="bottom-left"
          // Its default reads the computed style, in the middle of every navigation.
          dir="ltr"
          visibleToasts={3}
          expand
          gap={8}
          hotkey={[TOASTS_KEY]}
          containerAriaLabel={t('shell.toasts.label')}
          swipeDirections={[]}
        />
      </div>
    </PausedContext>
  );
}

function formatToast(translator: Translator, subject: CompletedAction['subject']): string {
  if ('nothing' in subject) return translator.t('shell.toasts.nothing');
  if ('original' in subject) return formatOwnUndo(translator, subject.original);
  if ('changes' in subject) return formatOwnAction(translator, subject);
  return translator.t('activity.own', { phrase: formatBatch(translator, subject) });
}

function ChangeToast({ done }: Readonly<{ done: CompletedAction }>) {
  const { id, subject } = done;
  const translator = useTranslator();
  const { t } = translator;
  const runUndo = useUndo();
  const paused = useContext(PausedContext);
  // Some of the changes may already have been undone.
  const undo = useUndoStore(({ toasts }) => toasts.find((item) => item.id === id)?.undo) ?? done.undo;
  const allows = useAllows();
  const undoable = allows('activity.undo') && undo.length > 0 && done.member?.inverse !== null;
  const action = 'changes' in subject ? subject.action : null;
  const removal = undoable && action !== null ? formatUndoHint(translator, action) : null;
  useCountdown(TOAST_DURATION_MS, paused, () => dismissToast(id));
  const close = () => {
    dismissToast(id);
    // Move the focus before the button is removed.
    document.querySelector('main')?.focus({ preventScroll: true });
  };
  return (
    <div className="toast">
      {'nothing' in subject ? (
        <Undo2 size={15} className="muted" />
      ) : (
        <CircleCheck size={15} className="tone" data-tone="good" />
      )}
      <div>
        <p>
          {/* A long file name wraps between its parts. */}
          {formatToast(translator, subject)
            .split(/(?<=_)/)
            .map((part, index) => (
              <Fragment key={index}>
                <TextWithIds>{part}</TextWithIds>
                <wbr />
              </Fragment>
            ))}
        </p>
        {removal !== null && <small className="muted">{removal}</small>}
      </div>
      <div className="toast-actions">
        {undoable && (
          <button
            type="button"
            className="button small"
            onClick={() => {
              runUndo(undo);
              close();
            }}
          >
            <Undo2 size={13} />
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
          <X size={13} />
        </button>
      </div>
    </div>
  );
}

/** Calls `onEnd` after `ms`, not counting time spent `paused`. */
function useCountdown(ms: number, paused: boolean, onEnd: () => void): void {
  const remaining = useRef(ms);
  const latest = useRef(onEnd);
  useEffect(() => {
    latest.current = onEnd;
  });
  useEffect(() => {
    if (paused) return;
    const startedAt = performance.now();
    const timer = setTimeout(() => latest.current(), remaining.current);
    return () => {
      clearTimeout(timer);
      remaining.current -= performance.now() - startedAt;
    };
  }, [paused]);
}
