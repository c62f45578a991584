import { Scale } from 'lucide-react';
import type { Spool } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { Allowed } from '../../components/allowed.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { openDialog } from '../../store/ui-store.ts';

/** What is left on a spool: `412 g`, or `about 412 g` while it has doubts. */
export function formatWeightLeft(
  { t, roundedWeight }: Translator,
  { remainingMg, weightDoubts }: Spool,
): string {
  const weight = roundedWeight(remainingMg);
  return weightDoubts.length > 0 ? t('filament.about.weight', { weight }) : weight;
}

/** Why a spool's weight is only about right. Empty if it is sure. */
export const formatWeightDoubts = ({ t }: Translator, { weightDoubts }: Spool): string =>
  weightDoubts.map((doubt) => t(`filament.about.${doubt}`)).join(' ');

/** The reasons for an "about", and the button that ends it. */
export function WeightDoubts({ spool }: Readonly<{ spool: Spool }>) {
  const translator = useTranslator();
  if (spool.weightDoubts.length === 0 || spool.retired) return null;
  return (
    <p className="weight-doubts muted">
      <span>{formatWeightDoubts(translator, spool)}</span>
      <Allowed needs="spool.weigh">
        <button
          type="button"
          className="button"
          onClick={() => openDialog({ form: 'spool.weigh', id: spool.id })}
        >
          <Scale aria-hidden size={15} />
          {translator.t('filament.spool.weigh')}
        </button>
      </Allowed>
    </p>
  );
}
