/** A model's size, what looks wrong with it, and what it waits for. */
import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { onlineIn } from '#shared/attention/parts.ts';
import { formatSlicingState } from '#shared/contract/slicing-messages.ts';
import { UNIT_SCALES } from '#shared/domain/parts/schema.ts';
import { meshOf, modelWarnings, printedSize } from '#shared/domain/slicing/models.ts';
import type { SlicingState } from '#shared/domain/slicing/schema.ts';
import { type ModelPart, slicingState } from '#shared/domain/slicing/tasks.ts';
import { Allowed } from '../../components/allowed.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import { useLibrary } from '../files/parts.ts';
import type { OnScale } from './scale.tsx';

export type ModelProps = Readonly<{ part: ModelPart }>;

export function useSlicingState(part: ModelPart, material: string | null): SlicingState | null {
  const shop = useReplica(({ tables }) => tables);
  const health = useReplica((replica) => replica.health);
  return slicingState(shop, { part, material }, onlineIn(health));
}

export function SlicingStatus({
  state,
  material,
}: Readonly<{ state: SlicingState; material: string | null }>) {
  const translator = useTranslator();
  // `ModelWarnings`, beside this, states the doubt.
  const shown: SlicingState = state.code === 'review' ? { code: 'review' } : state;
  return (
    <div className="slicing-status">
      <p className={state.code === 'failed' ? 'field-error' : 'muted'}>
        {formatSlicingState(translator, shown, material)}
      </p>
      {state.code === 'slicing' && (
        <div
          role="progressbar"
          className="progress-bar"
          aria-label={translator.t('slicing.title')}
          aria-valuenow={state.percent}
        >
          <span style={{ inlineSize: `${state.percent}%` }} />
        </div>
      )}
    </div>
  );
}

/** As it would be printed: `40 × 20 × 10 mm`. */
export function ModelSize({ part }: ModelProps) {
  const mesh = meshOf(useLibrary(), part);
  return <Size sizeMm={mesh && printedSize(mesh, part.model.settings)} />;
}

export function Size({ sizeMm }: Readonly<{ sizeMm: readonly number[] | null }>) {
  const { t, number } = useTranslator();
  if (sizeMm === null) return t('slicing.noSize');
  const sides = sizeMm.map((mm) => Number(mm.toFixed(mm < 1 ? 3 : 1)));
  return `${sides.map((mm) => number(mm)).join(' × ')}\u00a0mm`;
}

export function Warning({ text, children }: Readonly<{ text: string; children?: ReactNode }>) {
  return (
    <p className="printer-alert model-warning">
      <TriangleAlert size={14} />
      <span>{text}</span>
      {children}
    </p>
  );
}

export function ModelWarnings({ part, onScale }: ModelProps & Readonly<{ onScale: OnScale | undefined }>) {
  const { t } = useTranslator();
  const mesh = meshOf(useLibrary(), part);
  const printers = useTable('printers');
  return (mesh ? modelWarnings(mesh, part.model.settings, printers.values()) : []).map((warning) => (
    <Warning key={warning} text={t(`slicing.warnings.${warning}`)}>
      {onScale && (warning === 'inches' || warning === 'metres') && (
        <Allowed needs="jobs.manage">
          <button type="button" className="button" onClick={() => onScale(UNIT_SCALES[warning])}>
            {t(`slicing.convert.${warning}`)}
          </button>
        </Allowed>
      )}
    </Warning>
  ));
}
