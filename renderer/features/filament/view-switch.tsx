import { LayoutGrid, Rows3 } from 'lucide-react';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { setView, VIEWS } from './spool-list-store.ts';
import type { View } from './spool-list-store.ts';

const ICONS = { products: LayoutGrid, spools: Rows3 } as const;

/** Switches between the grouped and list views. The browser remembers the choice. */
export function ViewSwitch({ view }: Readonly<{ view: View }>) {
  const { t } = useTranslator();
  return (
    <div className="segments" role="group" aria-label={t('filament.views.label')}>
      {VIEWS.map((option) => {
        const Icon = ICONS[option];
        return (
          <button key={option} type="button" aria-pressed={option === view} onClick={() => setView(option)}>
            <Icon aria-hidden size={15} />
            {t(`filament.views.${option}`)}
          </button>
        );
      })}
    </div>
  );
}
