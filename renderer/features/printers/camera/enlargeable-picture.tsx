import { type ReactNode, useState } from 'react';
import { Modal } from '../../../components/modal.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';

type Props = Readonly<{
  className: string;
  /** Names the picture, and is the title of the dialog. */
  title: string;
  /** What the dialog shows. It is mounted only while that is open. */
  large: ReactNode;
  children?: ReactNode;
}>;

/** A picture that a click enlarges. Its dialog is its own, so that it can open on top of another. */
export function EnlargeablePicture({ className, title, large, children }: Props) {
  const { t } = useTranslator();
  const [isOpen, setIsOpen] = useState(false);
  return (
    <>
      <button
        type="button"
        className={`enlargeable ${className}`}
        aria-label={t('cameras.enlarge', { picture: title })}
        aria-haspopup="dialog"
        onClick={() => setIsOpen(true)}
      >
        {children}
      </button>
      {isOpen && (
        <Modal title={title} onClose={() => setIsOpen(false)}>
          <div className="enlarged">{large}</div>
        </Modal>
      )}
    </>
  );
}
