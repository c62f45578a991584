import { MAX_BATCH } from '#shared/domain/commands.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { shadeEdit, type ShadeOffer } from '../jobs/shade-edit.ts';
import { CommandButton } from './buttons.tsx';
import { allOf } from './direct-start.ts';

/** Offers the shop's shade of a colour to the jobs that wait for another. */
export function ShadeButton({ jobs, ...offer }: ShadeOffer & Readonly<{ jobs: readonly string[] }>) {
  const { t } = useTranslator();
  const table = useTable('jobs');
  const waiting = jobs.slice(0, MAX_BATCH).flatMap((id) => table.get(id) ?? []);
  return (
    <CommandButton needs="jobs.manage" command={allOf(...waiting.map((job) => shadeEdit(job, offer)))}>
      {t('materials.useShade', { colour: offer.shade })}
    </CommandButton>
  );
}
