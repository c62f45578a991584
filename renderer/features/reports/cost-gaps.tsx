import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { productName } from '#shared/contract/refusal-messages.ts';
import type { Job } from '#shared/domain/model.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { useDeepSelector } from '../../store/replica/use-deep-selector.ts';
import { findCostGaps } from './find-cost-gaps.ts';

type CostGapsProps = Readonly<{ jobs?: readonly string[]; open: readonly Job[]; printer?: string }>;

/** Names what the cost of these jobs lacks, each with the button that supplies it. */
export function CostGaps({ jobs = [], open, printer }: CostGapsProps) {
  const translator = useTranslator();
  const { t, andList } = translator;
  const table = useTable('filaments');
  const { filaments, rates, unstocked, untimed, unmeasured } = useDeepSelector(({ tables }) =>
    findCostGaps(tables, jobs, open, printer),
  );
  const prices = [
    ...filaments
      .flatMap((id) => table.get(id) ?? [])
      .map((filament) => t('reports.gaps.price', { name: productName(filament) })),
    ...rates.map((name) => t(`reports.gaps.${name}`)),
  ];
  const gaps = [
    prices.length > 0 &&
      ({
        text: t('reports.gaps.prices', { prices: andList(prices) }),
        action: t('reports.gaps.fill'),
        needs: 'settings.edit',
        dialog: { form: 'cost.settings', filaments },
      } as const),
    unstocked &&
      ({
        text: t('reports.gaps.unstocked', { material: formatMaterial(translator, unstocked) }),
        action: t('forms.spool.add'),
        needs: 'spool.create',
        dialog: { form: 'spool.create' },
      } as const),
    untimed &&
      ({
        text: t('reports.gaps.untimed', { job: untimed }),
        action: t('reports.gaps.enterTime'),
        needs: 'jobs.manage',
        dialog: { form: 'job.edit', id: untimed },
      } as const),
    unmeasured &&
      ({
        text: t('reports.gaps.unmeasured'),
        action: t('reports.gaps.check'),
        needs: 'print.correct',
        dialog: { form: 'print.show', id: unmeasured },
      } as const),
  ].flatMap((gap) => gap || []);
  if (gaps.length === 0 && jobs.length > 0) return <p className="hint">{t('reports.gaps.archived')}</p>;
  return gaps.map(({ text, action, ...button }) => (
    <p key={action} className="cost-gap">
      <span className="hint">{text}</span>
      <DialogButton {...button} className="button small" returns>
        {action}
      </DialogButton>
    </p>
  ));
}
