/** The label of a driver that is untested on hardware, and the way to report its faults. */
import { CircleDot } from 'lucide-react';
import { Allowed } from '../../../components/allowed.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { openDialog } from '../../../store/ui-store.ts';

export function ExperimentalTag() {
  return <span className="tag">{useTranslator().t('connect.experimental.label')}</span>;
}

export function RecordButton({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  return (
    <Allowed needs="settings.manage">
      <button type="button" className="button" onClick={() => openDialog({ form: 'printer.record', id })}>
        <CircleDot size={15} />
        {t('connect.record.menu')}
      </button>
    </Allowed>
  );
}
