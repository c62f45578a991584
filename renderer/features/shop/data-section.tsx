import { Download } from 'lucide-react';
import { ImportButton, useExport } from '../imports/import-export-menu.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';

/** Full export and import of the shop's data. */
export function DataSection() {
  const { t } = useTranslator();
  const save = useExport();
  return (
    <section aria-label={t('shop.records.title')}>
      <h2 className="section-title">{t('shop.records.title')}</h2>
      <p className="muted records-explained">{t('shop.records.explained')}</p>
      <div className="record-files">
        <button type="button" className="button" onClick={() => save('everything')}>
          <Download aria-hidden size={16} />
          {t('shop.records.everything')}
        </button>
        <ImportButton />
      </div>
    </section>
  );
}
