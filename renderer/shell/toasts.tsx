import { Undo2, X } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import type { Translator } from '#shared/i18n/translator.ts';
import { TextWithIds } from '../components/text-with-ids.tsx';
import { useUndo } from '../store/commands/command-context.ts';
import { type CompletedAction, dismissToast, useUndoStore } from '../store/undo/undo-store.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { formatBatch } from '../lib/activity-batches.ts';
import { formatOwnAction, formatOwnUndo } from '../features/activity/format-activity.ts';
import { useAllows } from '../store/access/auth-store.ts';
import { useScreen } from './route.ts';
import { screenShows } from './screen-shows.ts';

/** The change remains available under Activity afterwards. */
const TOAST_DURATION_MS = 12_000;
/** Focuses the toast; Esc closes it. */
export const TOASTS_KEY = 'F8';

/** This window's latest change, with its Undo button. */
export function Toasts() {
  const { t } = useTranslator();
  const done = useUndoStore(({ toast }) => toast);
  return (
    <section aria-label={t('shell.toasts.label')} aria-live="polite">
      {done && <Toast key={done.id} done={done} />}
    </section>
  );
}

function formatToast(translator: Translator, subject: CompletedAction['subject']): string {
  if ('nothing' in subject) return translator.t('shell.toasts.nothing');
  if ('original' in subject) return formatOwnUndo(translator, subject.original);
  if ('changes' in subject) return formatOwnAction(translator, subject);
  return translator.t('activity.own', { phrase: formatBatch(translator, subject) });
}

function Toast({ done: { subject, undo, member } }: Readonly<{ done: CompletedAction }>) {
  const translator = useTranslator();
  const { t } = translator;
  const runUndo = useUndo();
  const allows = useAllows();
  const element = useRef<HTMLDivElement>(null);
  const [madeOn] = useState(useScreen());

  useEffect(() => {
    const timer = setInterval(() => {
      if (!element.current?.matches(':hover, :focus-within')) dismissToast();
    }, TOAST_DURATION_MS);
    const focus = ({ key }: KeyboardEvent) => {
      if (key === TOASTS_KEY) element.current?.querySelector('button')?.focus();
    };
    addEventListener('keydown', focus);
    return () => {
      clearInterval(timer);
      removeEventListener('keydown', focus);
    };
  }, []);

  const close = () => {
    dismissToast();
    // Move the focus before the button is removed.
    document.querySelector('main')?.focus({ preventScroll: true });
  };
  const closeOnEscape = ({ key }: Readonly<{ key: string }>) => {
    if (key === 'Escape') close();
  };
  return (
    <div
      ref={element}
      className="toast"
      data-action={'action' in subject ? subject.action : undefined}
      data-quiet={'changes' in subject && screenShows(madeOn, subject.action)}
    >
      <p>
        <TextWithIds>{formatToast(translator, subject)}</TextWithIds>
      </p>
      {allows('activity.undo') && undo.length > 0 && member?.inverse !== null && (
        <button
          type="button"
          className="button small"
          onKeyDown={closeOnEscape}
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
        aria-label={t('components.dismiss')}
        onKeyDown={closeOnEscape}
        onClick={close}
      >
        <X size={13} />
      </button>
    </div>
  );
}
