import { ChevronRight } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { useFormContext } from 'react-hook-form';
import { useUiStore } from '../../store/ui-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

type MoreFieldsProps = Readonly<{
  /** Names of the contained fields. The section expands if one is invalid. */
  names: readonly string[];
  label?: string;
  startsOpen?: boolean;
  children: ReactNode;
}>;

/** Collapsible section for rarely changed fields. */
export function MoreFields({ names, label, startsOpen = false, children }: MoreFieldsProps) {
  const { t } = useTranslator();
  // Start expanded if the draft has input for any of these fields.
  const [open, setOpen] = useState(
    () => startsOpen || names.some((name) => name in (useUiStore.getState().draft?.values ?? {})),
  );
  const { formState, setFocus } = useFormContext<Record<string, string>>();
  const invalidField = names.find((name) => formState.errors[name] !== undefined);
  return (
    <details
      className="more-fields"
      open={open || invalidField !== undefined}
      onToggle={(event) => {
        setOpen(event.currentTarget.open);
        // The invalid field could not be focused while it was hidden.
        const isErrorFocused = document.activeElement?.getAttribute('aria-invalid') === 'true';
        if (event.currentTarget.open && invalidField !== undefined && !isErrorFocused) setFocus(invalidField);
      }}
    >
      <summary>
        <ChevronRight size={15} />
        {label ?? t('forms.more')}
      </summary>
      <div className="fields">{children}</div>
    </details>
  );
}
