/** The label of a driver that is untested on hardware, and the way to report its faults. */
import { CircleDot } from 'lucide-react';
import { DialogButton } from '../../../components/dialog-button.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';

export function ExperimentalTag() {
  return <span className="tag">{useTranslator().t('connect.experimental.label')}</span>;
}

export function RecordButton({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  return (
    <DialogButton needs="settings.manage" dialog={{ form: 'printer.record', id }}>
      <CircleDot size={15} />
      {t('connect.record.menu')}
    </DialogButton>
  );
}
