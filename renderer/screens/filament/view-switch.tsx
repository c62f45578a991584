import { LayoutGrid, Rows3 } from 'lucide-react';
import { useWords } from '../../store/language.ts';
import { chooseView, VIEWS } from '../../store/spool-list.ts';
import type { View } from '../../store/spool-list.ts';

const ICONS = { products: LayoutGrid, spools: Rows3 } as const;

/** Switches between the grouped and list views. The browser remembers the choice. */
export function ViewSwitch({ view }: Readonly<{ view: View }>) {
  const { t } = useWords();
  return (
    <div className="segments" role="group" aria-label={t('filament.views.label')}>
      {VIEWS.map((each) => {
        const Icon = ICONS[each];
        return (
          <button key={each} type="button" aria-pressed={each === view} onClick={() => chooseView(each)}>
            <Icon aria-hidden size={15} />
            {t(`filament.views.${each}`)}
          </button>
        );
      })}
    </div>
  );
}
