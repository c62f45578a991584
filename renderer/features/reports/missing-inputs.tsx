import type { Gap, ProfitReport } from '#shared/contract/profit.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

const SETTINGS: readonly Gap[] = ['labourRate', 'postage', 'storeFees'];

type Props = Pick<ProfitReport, 'missing'> & Partial<Pick<ProfitReport, 'missingIn'>>;

/** Says what a profit or a margin lacks, with the button for the settings, and an order's page for anything else. */
export function MissingInputs({ missing, missingIn = {} }: Props) {
  const { t } = useTranslator();
  const settings = missing.filter((gap) => SETTINGS.includes(gap));
  return (
    <>
      {settings.length > 0 && (
        <p className="cost-gap">
          <span className="hint">{settings.map((gap) => t(`sales.profit.missing.${gap}`)).join(' ')}</span>
          <DialogButton
            needs="settings.edit"
            dialog={{ form: 'cost.settings' }}
            className="button small"
            returns
          >
            {t('reports.gaps.fill')}
          </DialogButton>
        </p>
      )}
      {missing
        .filter((gap) => !SETTINGS.includes(gap))
        .map((gap) => {
          const order = missingIn[gap];
          return (
            <p key={gap} className="cost-gap">
              <span className="hint">{t(`sales.profit.missing.${gap}`)}</span>
              <a className="button small" href={order ? routeHref('orders', order) : routeHref('prints')}>
                {t(order ? 'sales.profit.showOrder' : 'reports.check')}
              </a>
            </p>
          );
        })}
    </>
  );
}
