import { X } from 'lucide-react';
import { Dialog } from 'radix-ui';
import { type ComponentProps, type ReactNode, useRef } from 'react';
import { useTranslator } from '../store/preferences/language-store.ts';
import { TextWithIds } from './text-with-ids.tsx';

type ModalProps = Readonly<{
  title: string;
  description?: string;
  /** Wider layout, for tables. */
  wide?: boolean;
  onClose: () => void;
  /** Called before `onClose` if Escape closes the dialog. */
  onEscape?: (() => void) | undefined;
  children: ReactNode;
}>;

const UNCHOSEN_RADIO = '.choices:has(:checked) input:not(:checked)';
/** The first field, or else the first footer button, which is the safe one. */
const INITIAL_FOCUS = '[data-first], fieldset :is(input, select, [role=combobox]), footer button';

/** The way out of every dialog. It never says Cancel, which is what a print, a job or an order can be told. */
export function CloseButton(props: Pick<ComponentProps<'button'>, 'ref' | 'autoFocus'>) {
  const { t } = useTranslator();
  return (
    <Dialog.Close className="button" {...props}>
      {t('components.close')}
    </Dialog.Close>
  );
}

export const hasTouchScreen = () => matchMedia('(pointer: coarse)').matches;

/** On a touch screen, a search field's keyboard would cover the list that it searches. */
const initialFocus = (dialog: HTMLElement | null) =>
  [...(dialog?.querySelectorAll<HTMLElement>(INITIAL_FOCUS) ?? [])].find(
    (element) => !(element.matches('[cmdk-input]') && hasTouchScreen()) && !element.matches(UNCHOSEN_RADIO),
  );

/**
 * A dialog that traps the focus, closes on Esc and restores the focus to its opener. Outside clicks are
 * ignored to protect unsaved input.
 */
export function Modal({ title, description, wide = false, onClose, onEscape, children }: ModalProps) {
  const opener = useRef<Element | null>(null);
  const content = useRef<HTMLDivElement>(null);
  const { t } = useTranslator();
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className="overlay" />
        <Dialog.Content
          ref={content}
          className="modal"
          data-wide={wide}
          {...(description === undefined ? { 'aria-describedby': undefined } : {})}
          onOpenAutoFocus={(event) => {
            opener.current = document.activeElement;
            const first = initialFocus(content.current);
            if (!first) return;
            event.preventDefault();
            first.focus();
            // Select the text, as Tab does, so typing replaces it.
            if (first instanceof HTMLInputElement) first.select();
          }}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            const returnTarget = opener.current;
            if (
              returnTarget instanceof HTMLElement &&
              returnTarget.isConnected &&
              returnTarget !== document.body
            )
              returnTarget.focus();
            else document.querySelector('main')?.focus();
          }}
          onEscapeKeyDown={() => onEscape?.()}
          onInteractOutside={(event) => event.preventDefault()}
        >
          <header className="modal-head">
            <Dialog.Title className="modal-title">
              <TextWithIds>{title}</TextWithIds>
            </Dialog.Title>
            <Dialog.Close className="button icon quiet" aria-label={t('components.close')}>
              <X size={16} />
            </Dialog.Close>
          </header>
          {description !== undefined && (
            <Dialog.Description className="modal-description">
              <TextWithIds>{description}</TextWithIds>
            </Dialog.Description>
          )}
          {children}
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
