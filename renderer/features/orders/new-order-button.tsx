import { PackagePlus } from 'lucide-react';
import { Allowed } from '../../components/allowed.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { openDialog } from '../../store/ui-store.ts';

export function NewOrderButton({ primary = false }: Readonly<{ primary?: boolean }>) {
  const { t } = useTranslator();
  return (
    <Allowed needs="order.create">
      <button
        type="button"
        className={primary ? 'button primary' : 'button'}
        onClick={() => openDialog({ form: 'order.create' })}
      >
        <PackagePlus size={16} />
        {t('orderScreens.new')}
      </button>
    </Allowed>
  );
}
