import { Download } from 'lucide-react';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { ImportButton, useExport } from '../imports/import-export-menu.tsx';
import { SettingsGroup } from './settings-controls.tsx';

/** Full export and import of the shop's data. */
export function DataSettings() {
  const { t } = useTranslator();
  const save = useExport();
  return (
    <SettingsGroup title={t('settings.sections.data')} description={t('settings.data.description')}>
      <div className="settings-row">
        <button type="button" className="button" onClick={() => save('everything')}>
          <Download aria-hidden size={16} />
          {t('settings.data.everything')}
        </button>
        <ImportButton />
      </div>
    </SettingsGroup>
  );
}
