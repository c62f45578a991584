import { z } from 'zod';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';

const NoFields = z.object({});

/** Asks a person to confirm that no other copy of the shop controls the printers. */
export function PrinterControlDialog() {
  const { t } = useTranslator();
  return (
    <CommandForm
      title={t('recovery.control.title')}
      description={t('recovery.control.description')}
      submit={t('recovery.control.submit')}
      schema={NoFields}
      defaults={{}}
      command={() => ({ type: 'settings.edit', printerControl: true })}
    />
  );
}
