import type { ProfitReport } from '#shared/contract/profit.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';

/** Says what a profit or a margin lacks, with the button for what is a setting. */
export function MissingInputs({ missing }: Pick<ProfitReport, 'missing'>) {
  const { t } = useTranslator();
  if (missing.length === 0) return null;
  return (
    <p className="cost-gap">
      <span className="hint">{missing.map((gap) => t(`sales.profit.missing.${gap}`)).join(' ')}</span>
      {missing.some((gap) => gap === 'labourRate' || gap === 'storeFees') && (
        <DialogButton
          needs="settings.edit"
          dialog={{ form: 'cost.settings' }}
          className="button small"
          returns
        >
          {t('reports.gaps.fill')}
        </DialogButton>
      )}
    </p>
  );
}
